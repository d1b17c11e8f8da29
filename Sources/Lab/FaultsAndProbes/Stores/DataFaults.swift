import Boundary
import DrillManifest
package import Provisioning
import StrictYAML

/// `data.delete`: deletes all that is in the database or folder of a one-line store.
package struct DataDeletion: Action, Component {
    static let keys = ["kind", "on", "pod", "claim", "container", "host", "port", "database", "path"]

    private let store: MachineStore

    init(_ keys: YAMLMapping, _ components: Components) throws {
        let kind = try keys.require("kind").choice("kind", of: MachineStore.Kind.self)
        store = try MachineStore(
            kind, keys.node.mapping(keys: kind.keys + kind.places + ["use", "kind"]), components)
    }

    package var summary: String {
        let whole = store.kind == .redis ? "Redis" : "the claim"
        return "the data of \(store.settings["database"] ?? store.settings["path"] ?? whole) deleted"
    }
    package var target: String { store.whereabouts }

    package var confirmations: [ConfirmProbe] {
        [
            .own("the store's records") { testbed in
                let records = try await store.run(store.readAll, in: testbed)
                guard records.stdout.isEmpty else { throw NotYet("the store's records can still be read") }
                // Prefer the ERROR line, because psql's last line only points at a place in the query.
                let error = records.stderr.firstMatch(of: /ERROR.*/).map { String($0.0) }
                return error ?? records.lastLine ?? "no record is left"
            }
        ]
    }

    package func perform(in testbed: Testbed) async throws {
        try await store.mustRun(store.deletion, in: testbed)
    }
}

/// `database.drop`: drops a database of PostgreSQL or MariaDB, whoever is connected to it.
package struct DatabaseDrop: Action, Component {
    static let keys = ["kind", "on", "pod", "container", "port", "database"]

    private let store: MachineStore

    init(_ keys: YAMLMapping, _ components: Components) throws {
        let kind = try keys["kind"]?.choice("kind", among: ["postgres", "mariadb"])
        store = try MachineStore(kind.flatMap(MachineStore.Kind.init) ?? .postgres, keys, components)
    }

    package var summary: String { "database \(store.settings["database", default: ""]) dropped" }
    package var target: String { store.whereabouts }

    package var confirmations: [ConfirmProbe] {
        [
            .own("a login to the database") { testbed in
                let answer = try await store.run("\(store.client) </dev/null", in: testbed)
                guard
                    let words = answer.stderr.firstMatch(of: /database .* does not exist|Unknown database.*/)
                else { throw answer.exit == 0 ? NotYet("it is there") : NotYet(noAnswer: answer.lastLine) }
                return String(words.0)
            }
        ]
    }

    package func perform(in testbed: Testbed) async throws {
        try await store.mustRun(store.drop, in: testbed)
    }
}

extension MachineStore {
    package func run(_ own: String, in testbed: Testbed, timeout: Duration = .seconds(15)) async throws
        -> Testbed.Output
    {
        try await testbed.run(["bash", "-euo", "pipefail", "-c", script(own)], on: machine, timeout: timeout)
    }

    fileprivate func mustRun(_ own: String, in testbed: Testbed) async throws {
        let output = try await run(own, in: testbed, timeout: .seconds(120))
        guard output.exit == 0 else { throw NotYet(output.lastLine ?? "it exited with \(output.exit)") }
    }
}
