import Boundary
package import DrillManifest
import Foundation
package import Machines

/// A manifest's `ansible.leaveOut`, which the callback `recovery_drills.sandbox.leave_out` carries out.
package struct LeaveOut {
    private let entries: [String]

    /// The file in the operator's home to which the callback adds a line for each task and host.
    private static let record = ".ansible-left-out"

    package init(of manifest: ProfileManifest) { entries = manifest.ansible.leaveOut }

    /// The variables that enable the callback for an operator with this home.
    func environment(home: String) -> [String: String] {
        guard !entries.isEmpty, let list = try? JSONEncoder().encode(entries) else { return [:] }
        return [
            "ANSIBLE_CALLBACKS_ENABLED": "recovery_drills.sandbox.leave_out",
            "LEAVE_OUT": String(decoding: list, as: UTF8.self), "LEAVE_OUT_RECORD": "\(home)/\(Self.record)",
        ]
    }

    /// Reports the tasks that the plays have left out so far, and keeps them for the verdicts.
    package func keep(in testbed: Testbed, progress: BringUp) throws {
        guard !entries.isEmpty else { return }
        let file = SharedPath("\(testbed.root.home)/\(Self.record)")
        let ofSavedSteps = try LeftOutTasks(inSafe: testbed.sandbox.safe)?.tasks ?? []
        let new = try (file.exists() ? file.text() : "").split(separator: "\n").map(String.init)
        var seen: Set<String> = []
        let leftOut = LeftOutTasks(
            entries: entries, tasks: (ofSavedSteps + new).filter { seen.insert($0).inserted })
        progress.note(leftOut.sentence)
        try leftOut.save(in: testbed.sandbox)
    }
}
