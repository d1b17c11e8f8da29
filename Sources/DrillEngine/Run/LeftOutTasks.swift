import Boundary
import Foundation
package import Machines

/// The tasks that `ansible.leaveOut` skipped while a lab was provisioned; every verdict of that lab lists them.
package struct LeftOutTasks: Codable, Sendable {
    /// The names of tasks and modules that the manifest lists under `ansible.leaveOut`.
    private let entries: [String]
    /// The tasks that were skipped because of these entries, in the order of the playbooks.
    package let tasks: [String]

    private static let fileName = ".left-out.json"

    /// Creates a record of the manifest's entries and of the tasks that they matched.
    package init(entries: [String], tasks: [String]) {
        self.entries = entries
        self.tasks = tasks
    }

    /// Reads which tasks were skipped when a checkpoint was built; nil if the manifest lists none under `ansible.leaveOut`.
    init?(of checkpoint: Checkpoint) throws { try self.init(inSafe: checkpoint.safe) }

    /// Reads the record of skipped tasks from `safe`, the folder of a lab's secrets; nil if the folder has no such record.
    package init?(inSafe safe: String) throws {
        let saved = SharedPath("\(safe)/\(Self.fileName)")
        guard try saved.exists() else { return nil }
        self = try JSONDecoder().decode(Self.self, from: saved.data())
    }

    /// Saves the list of skipped tasks in `safe`, the folder of the sandbox's secrets.
    ///
    /// The list is not secret. But `safe` is a checkpoint's only folder that is readable without starting a machine.
    package func save(in sandbox: Sandbox) throws {
        try SharedPath("\(sandbox.safe)/\(Self.fileName)").replace(with: JSONEncoder().encode(self))
    }

    /// The sentence for a verdict that lists the skipped Ansible tasks, and the entries of `ansible.leaveOut`.
    ///
    /// `tasks` covers only the lab's build. The entries also apply later, if a step of the runbook runs a playbook.
    package var sentence: String {
        let quotedTasks = tasks.map { "\"\($0)\"" }.joined(separator: ", ")
        let named = tasks.isEmpty ? "none while the lab was built" : quotedTasks
        return "Tasks left out by `ansible.leaveOut` (\(entries.joined(separator: ", "))): \(named)."
    }
}
