import Boundary
import DrillEngine
import StrictYAML

/// `data.delete`: deletes all that is in the database or folder of a one-line store.
struct DataDeletion: Action, Component {
    static let keys = ["kind", "on", "container", "host", "port", "database", "path"]

    private let store: MachineStore

    init(_ keys: YAMLMapping, _ components: Components) throws {
        let kind = try keys.require("kind").choice("kind", of: MachineStore.Kind.self)
        store = try MachineStore(
            kind, keys.node.mapping(keys: kind.keys + ["use", "kind", "on"]), components)
    }

    var summary: String {
        "the data of \(store.settings["database"] ?? store.settings["path"] ?? "Redis") deleted"
    }
    var target: String { store.machine }

    var confirmations: [ConfirmProbe] {
        [
            .own("the store's records") { testbed in
                let records = try await testbed.run(Self.bash + [store.readAll], on: store.machine)
                guard records.stdout.isEmpty else { throw NotYet("the store's records can still be read") }
                return records.lastLine ?? "no record is left"
            }
        ]
    }

    func perform(in testbed: Testbed) async throws {
        try await testbed.output(of: Self.bash + [store.deletion], on: store.machine, timeout: .seconds(120))
    }

    private static let bash = ["bash", "-euo", "pipefail", "-c"]
}
