import Foundation

@testable import Boundary

/// Where a play runs; none of these places has a network that leads anywhere.
enum PlayPlace: String, CaseIterable, Sendable {
    /// As the lab's own plays run when the lab is built.
    case sandbox
    /// As the operator runs plays while following a section.
    case `operator`
}

/// Runs `ansible-playbook` for real, in a folder with the task for the guard.
struct Playing {
    static let checkout = URL(filePath: #filePath).appending(path: "../../../..").standardized.path
    private static let collection = "\(checkout)/Ansible/ansible_collections/recovery_drills/guard"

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
                    hosts: Self.names, mounts: [Mount(source: folder, target: "/play")],
                    prod: Self.nobodys
                ) { inner, _ in
                    try await inner.run(
                        command(in: "/play"), environment: environment, deadline: Self.timeout)
                }
            case .operator:
                let root = OperatorRoot(home: folder, environment: environment)
                result = try await HostCommand.run(
                    namespace.operatorCommand(root, command(in: "/home/operator")), deadline: Self.timeout)
            }
            return (result.exit, result.text + result.errorText)
        }
    }

    private var environment: [String: String] {
        [
            "ANSIBLE_LOCAL_TEMP": "/tmp/ansible", "ANSIBLE_NOCOLOR": "1",
        ]
    }

    private func command(in folder: String) -> [String] {
        ["ansible-playbook", "-i", "\(folder)/hosts.yml", "\(folder)/play.yml"] + options
    }

    private func write(into folder: String) throws {
        let manager = FileManager.default
        try manager.copyItem(atPath: "\(Self.collection)/standalone", toPath: folder)
        try manager.copyItem(atPath: "\(Self.collection)/plugins/action", toPath: "\(folder)/action_plugins")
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
