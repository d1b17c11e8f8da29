import Machines
import Provisioning
import StrictYAML

/// `longhorn.corrupt-replica`: flips bytes in a snapshot of one replica, behind Longhorn's back.
///
/// The live head is left alone: it changes while it is read, so neither digests nor Longhorn could tell the damage.
struct ReplicaCorruption: Action, Component {
    static let keys = ["volume", "on", "snapshot", "namespace"]

    private let api: LonghornAPI
    private let volume: String
    /// The machine whose replica is damaged; nil for the first machine that has one.
    private let machine: String?
    /// The snapshot to damage; nil for the newest that the volume still reads from.
    private let snapshot: String?

    init(_ keys: YAMLMapping, _ components: Components) throws {
        api = try LonghornAPI(keys)
        volume = try LonghornAPI.reference(keys.require("volume"))
        machine = try keys["on"].map(components.machine)
        snapshot = try keys["snapshot"]?.string()
    }

    var summary: String { "a replica corrupted" }
    var target: String { volume + (machine.map { " (\($0))" } ?? "") }

    func perform(in testbed: Testbed) async throws {
        let state = try await api.state(in: testbed)
        let folders = try state.servingFolders(of: volume)
        guard
            let folder = try folders.first(where: { try machine == nil || $0.machine(in: testbed) == machine }
            )
        else {
            let nodes = folders.map(\.node).joined(separator: ", ")
            throw NotYet("\(volume) has no replica on \(machine ?? "any machine"), only on \(nodes)")
        }
        let name = try state.name(of: volume)
        let snapshots = try await api.comparableSnapshots(of: name, in: testbed)
        if let snapshot, !snapshots.contains(snapshot) {
            throw NotYet("\(volume) has no snapshot \(snapshot), only \(snapshots.joined(separator: ", "))")
        }
        let (block, time) = try await folder.corrupt(oneOf: snapshot.map { [$0] } ?? snapshots, in: testbed)
        let address = state.replicas.first { $0.folder == folder }?.address
        try InjectedDamage(volume: name, node: folder.node, address: address, block: block, time: time)
            .record(in: testbed)
    }
}
