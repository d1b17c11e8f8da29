import Boundary
import Foundation
package import Machines

/// The tasks that `ansible.leaveOut` skipped while a lab was provisioned; every verdict of that lab lists them.
package struct LeftOutTasks: Codable, Sendable {
    /// The names of tasks and modules that the manifest lists under `ansible.leaveOut`.
    private let entries: [String]
    /// The skipped tasks, in the order of the playbooks.
    package let tasks: [String]

    private static let fileName = ".left-out.json"

    package init(entries: [String], tasks: [String]) {
        self.entries = entries
        self.tasks = tasks
    }

    /// Nil if the manifest lists nothing under `ansible.leaveOut`.
    package init?(of checkpoint: Checkpoint) throws { try self.init(inSafe: checkpoint.safe) }

    /// Nil if the folder has no record of skipped tasks.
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
