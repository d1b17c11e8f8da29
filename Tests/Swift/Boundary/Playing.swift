import Foundation

@testable import Boundary

/// Where a play runs; none of these places has a network that leads anywhere.
enum PlayPlace: String, CaseIterable, Sendable {
    /// As the lab's own plays run when the lab is built.
    case sandbox
    /// As the operator runs plays while following a section.
    case `operator`
}

/// Runs `ansible-playbook` for real, in a folder with the lab's task for the guard.
struct Playing {
    /// The folder of the checkout with the lab's plays.
    static let lab = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()
        .deletingLastPathComponent().appending(path: "Fixtures/lab").path

    /// The guard's collection, where a sandbox has it.
    static let collections = Mount(
        source: URL(filePath: lab).appending(path: "../../Ansible").standardized.path, target: "/collections")

    /// A name that resolves to an address of prod, which the guard must notice.
    private static let names = ["shop": "192.168.1.202"]
    /// An empty list of prod's networks: a namespace that knew them would refuse the name above.
    private static let nobodys = ProdAddresses.none
    /// The deadline of a play; each takes seconds of processor time, and up to sixteen run at once.
    private static let timeout = Duration.seconds(600)

    /// The inventory's text.
    var inventory: String
    var options: [String] = []

    /// Runs the play and returns its exit status and everything that it printed.
    func run(at place: PlayPlace) async throws -> (exit: Int32, said: String) {
        try await withNamespace(hosts: Self.names, prod: Self.nobodys) { namespace, status in
            let folder = "\(status)/home"
            try write(into: folder)
            let result: CommandResult
            switch place {
            case .sandbox:
                result = try await withNamespace(
                    hosts: Self.names, mounts: [Mount(source: folder, target: "/play"), Self.collections],
                    prod: Self.nobodys
                ) { inner, _ in
                    try await inner.run(
                        command(in: "/play"), environment: environment, deadline: Self.timeout)
                }
            case .operator:
                let root = OperatorRoot(home: folder, mounts: [Self.collections], environment: environment)
                result = try await HostCommand.run(
                    namespace.operatorCommand(root, command(in: "/home/operator")), deadline: Self.timeout)
            }
            return (result.exit, result.text + result.errorText)
        }
    }

    private var environment: [String: String] {
        [
            "ANSIBLE_LOCAL_TEMP": "/tmp/ansible", "ANSIBLE_NOCOLOR": "1",
            "ANSIBLE_COLLECTIONS_PATH": "/collections",
        ]
    }

    private func command(in folder: String) -> [String] {
        ["ansible-playbook", "-i", "\(folder)/hosts.yml", "\(folder)/play.yml"] + options
    }

    private func write(into folder: String) throws {
        let manager = FileManager.default
        try manager.createDirectory(atPath: folder, withIntermediateDirectories: true)
        for part in ["tasks", "prod-networks.txt"] {
            try manager.copyItem(atPath: "\(Self.lab)/plays/\(part)", toPath: "\(folder)/\(part)")
        }
        let play = """
            - hosts: all
              gather_facts: false
              connection: local
              pre_tasks: [{ import_tasks: tasks/guard.yml, tags: always }]
              tasks: [{ debug: { msg: it was played } }]
            """
        for (name, text) in ["hosts.yml": inventory, "play.yml": play] {
            try text.write(toFile: "\(folder)/\(name)", atomically: true, encoding: .utf8)
        }
    }
}
