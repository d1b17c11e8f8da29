import Provisioning
import StrictYAML

/// A probe that reads the folders of one volume's replicas on their machines.
protocol ReplicaProbe: Probe, Component {
    init(api: LonghornAPI, volume: String)
}

extension ReplicaProbe {
    static var keys: [String] { ["volume", "namespace"] }
    var interval: Duration { .seconds(2) }

    init(_ keys: YAMLMapping, _ components: Components) throws {
        self.init(api: try LonghornAPI(keys), volume: try LonghornAPI.reference(keys.require("volume")))
    }
}

/// `longhorn.replicas-differ`: a snapshot's content is not the same in all replicas, whatever Longhorn says of them.
struct ReplicasDiffer: ReplicaProbe {
    let api: LonghornAPI
    let volume: String

    var summary: String { "the digests of the replicas of \(volume)" }

    func check(in testbed: Testbed) async throws -> String {
        let state = try await api.state(in: testbed)
        let folders = try state.folders(of: volume)
        let snapshots = try await api.comparableSnapshots(of: state.name(of: volume), in: testbed)
        guard let seen = try await ReplicaDigests(of: snapshots, in: folders, testbed: testbed).difference
        else {
            throw NotYet("no snapshot of \(volume) differs between its replicas")
        }
        return seen
    }
}

/// `longhorn.replicas-identical`: all replicas of a healthy volume have the same snapshots, without injected damage.
struct ReplicasIdentical: ReplicaProbe {
    let api: LonghornAPI
    let volume: String

    var summary: String { "the digests of the replicas of \(volume)" }

    func check(in testbed: Testbed) async throws -> String {
        let state = try await api.state(in: testbed)
        let folders = try state.servingFolders(of: volume)
        let name = try state.name(of: volume)
        let snapshots = try await api.comparableSnapshots(of: name, in: testbed)
        let damage = try InjectedDamage.all(in: name, testbed: testbed)
        var damaged: [ReplicaFolder: [String]] = [:]
        for folder in folders { damaged[folder] = try await folder.images(with: damage, in: testbed) }
        try await ReplicaDigests(of: snapshots, in: folders, testbed: testbed)
            .requireIdentical(damaged: damaged)
        return "the same in \(folders.count) replicas of \(volume): \(snapshots.joined(separator: ", "))"
    }
}

/// `longhorn.replicas-orphaned`: a volume has no Volume, Engine or Replica object, and its data is still on the disks.
struct ReplicasOrphaned: ReplicaProbe {
    let api: LonghornAPI
    let volume: String

    var summary: String { "the objects of \(volume), and the folders on Longhorn's disks" }

    func check(in testbed: Testbed) async throws -> String {
        let state = try await api.state(in: testbed)
        let name = try state.name(of: volume)
        let left = [
            "Volume": state.volumes.contains { $0.metadata.name == name },
            "Engine": state.engines.contains { $0.spec.volumeName == name },
            "Replica": !state.replicas(of: name).isEmpty,
        ].filter(\.value).keys.sorted()
        guard left.isEmpty else {
            throw NotYet("\(volume) still has objects: \(left.joined(separator: ", "))")
        }
        var folders: [String] = []
        for node: Longhorn.Node in try await api.list("nodes", in: testbed) {
            for disk in (node.spec.disks ?? [:]).values {
                folders += try await ReplicaFolder.find(
                    volume: name, node: node.metadata.name, disk: disk.path, in: testbed
                ).map(\.description)
            }
        }
        guard !folders.isEmpty else { throw NotYet("\(volume) has no objects, and no data on any disk") }
        return "\(volume) has no objects; its data is in \(folders.sorted().joined(separator: ", "))"
    }
}
