import Basics
import EmbeddedPython
import Foundation

/// What `read_plays.py` has found in some playbooks.
///
/// A value that is known only at run time still holds its `{{ template }}`.
package struct PlayReading: Decodable {
    /// The major and minor version of the Python that has read them.
    package let python: [Int]
    package let playbooks: [Playbook]

    /// One playbook, with all that it imports and includes.
    package struct Playbook: Decodable {
        package let path: String
        package let plays: [Play]
        package let imports: [String]
        /// The YAML files that it reads, itself included.
        package let files: [String]
        /// The users as whom its plays log in.
        package let users: [String]
        package let tasks: [PlayTask]
        package let obstacles: [Obstacle]
        /// The short names of the filters in its templates.
        package let filters: [String]
        /// The container images in the files that it copies or fills in.
        package let images: [String]
        package let missingVariables: [MissingVariable]
        package let servers: [RemoteFolder]
        /// The places of the tasks that read `ansible_port`.
        package let portReaders: [String]
    }

    /// A folder that a machine reaches by SSH, at the first task that names it.
    package struct RemoteFolder: Decodable {
        package let file: String
        package let line: Int
        package let user: String
        package let host: String
        package let path: String
    }

    /// A variable that has no value in a sandbox, at the first task that needs it.
    package struct MissingVariable: Decodable {
        package let file: String
        package let line: Int
        package let name: String
        /// Whether it is defined, with a value of Ansible Vault.
        package let isEncrypted: Bool
    }

    package struct Play: Decodable {
        package let file: String
        /// The play's `hosts` pattern, and whether it can match any host.
        package let hosts: String
        package let hasHosts: Bool
        /// Whether it matches a host other than the operator's own computer.
        package let isRemote: Bool
    }

    /// A file that could not be read.
    package struct Obstacle: Decodable {
        package enum Kind: String, Decodable {
            /// The kind of file that is missing; a `source` is a file that a task copies, or a template.
            case playbook, role, tasks, variables, source
            /// The file is not valid YAML, and `name` says why.
            case broken
        }

        package let file: String
        package let line: Int
        package let kind: Kind
        package let name: String
        /// The paths at which Ansible would look for the file; empty if its name is known only at run time.
        package let candidates: [String]
        /// Whether every run needs the file, whatever the conditions.
        package let isCertain: Bool

        package var place: String { "\(file):\(line)" }
        package var hidesTasks: Bool { kind != .variables && kind != .source }
    }
}

/// A task, with what it does for all hosts and items together.
package struct PlayTask: Decodable {
    package let file: String
    package let line: Int
    /// The forms of the task's name: rendered, as written, and prefixed with its role; empty if it has no name.
    package let names: [String]
    /// Its module as it is written.
    package let module: String
    /// The collection with that module; empty if ansible-core or the repository has it.
    package let collection: String
    /// Whether the module is available to the Ansible that has read the task.
    package let isInstalled: Bool
    /// Whether it may run on a machine with Debian.
    package let runs: Bool
    /// The values of its arguments wherever it runs; a free-form argument is under `_`.
    package let arguments: [String: [String]]

    package var place: String { "\(file):\(line)" }
    package var shortModule: String { Self.short(module) }

    /// The values of all its arguments, each with a space after it.
    package var text: String { arguments.values.joined().map { $0 + " " }.joined() }

    /// How `ansible.leaveOut` can name it.
    package var label: String { names.first ?? shortModule }

    /// The units that it brings into a state, without `.service`; `started` includes `restarted`.
    package func units(made state: String) -> [String] {
        guard ["service", "systemd", "systemd_service"].contains(shortModule),
            self["state"].contains(where: { $0.hasSuffix(state) })
        else { return [] }
        return self["name", "unit", "service"].map { $0.replacing(/\.service$/, with: "") }
    }

    /// Whether the task removes all other SSH keys of one of these users, including the operator's key.
    package func locksOut(_ users: [String]) -> Bool {
        shortModule == "authorized_key"
            && self["exclusive"].contains { ["true", "yes"].contains($0.lowercased()) }
            && self["user"].contains { users.contains($0) || $0.contains("{") }
    }

    /// The values of an argument that has several spellings.
    package subscript(keys: String...) -> [String] { keys.flatMap { arguments[$0] ?? [] } }

    /// Whether an entry of `ansible.leaveOut` matches this task; the callback `leave_out` decides in the same way.
    package func isMeant(by entry: String) -> Bool {
        names.contains(entry) || [module, shortModule].contains(entry) || Self.short(entry) == module
    }

    private static func short(_ module: String) -> String { String(module.split(separator: ".").last ?? "") }
}

extension IsolatedAnsible {
    /// What playbooks would do on a release of Debian; `arguments` are those of `ansible-playbook`.
    package func plays(_ arguments: [String], on release: String) async throws -> PlayReading {
        let reader = Python.Plays.read_plays
        // With -P, no file of the repository can shadow a Python module.
        let json = try await output(
            of: [Self.python, "-P", "-c", reader, "--debian", release] + arguments,
            or: "the tasks of the plays could not be listed")
        let reading = try JSONDecoder().decode(PlayReading.self, from: Data(json.utf8))
        try refuseExcess { path in reading.playbooks.contains { $0.files.contains(path) } }
        return reading
    }
}
