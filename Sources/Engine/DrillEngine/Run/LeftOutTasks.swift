import Boundary
import Foundation
package import Machines

/// The tasks that `ansible.leaveOut` skipped while a lab was provisioned; every verdict of that lab lists them.
package struct LeftOutTasks: Codable, Sendable {
    /// The names of tasks and modules that the manifest lists under `ansible.leaveOut`.
    private let entries: [String]
    /// The Ansible tasks that `ansible.leaveOut` in the manifest has skipped, in the order of the playbooks.
    package let tasks: [String]

    private static let fileName = ".left-out.json"

    /// Creates a record of the Ansible tasks that were skipped while a lab was built.
    ///
    /// - Parameters:
    ///   - entries: The names of tasks and modules to skip, as the manifest lists them under `ansible.leaveOut`.
    ///   - tasks: The tasks that matched one of those names.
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

    /// A sentence that tells the reader of a verdict which Ansible tasks were skipped while the lab was built.
    ///
    /// More tasks may be skipped later, if the runbook runs a playbook. So the sentence also quotes the manifest's
    /// setting `ansible.leaveOut`, which says what to skip.
    package var sentence: String {
        let quotedTasks = tasks.map { "\"\($0)\"" }.joined(separator: ", ")
        let named = tasks.isEmpty ? "none while the lab was built" : quotedTasks
        return "Tasks left out by `ansible.leaveOut` (\(entries.joined(separator: ", "))): \(named)."
    }
}
