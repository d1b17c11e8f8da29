import Boundary
package import DrillEngine
import DrillManifest
import Foundation
package import Machines

/// How `drillctl restore` has `drillctl watch` go back: a file in the old sandbox's folder, and one in the new one's.
package enum RestoreRequest {
    /// What became of it.
    package struct Reply: Codable {
        package let old: String
        package let new: String
        /// Seconds from the start of the restore until the lab was verified healthy.
        package let seconds: Double
        /// The saved edits that the checkpoint does not have.
        var missing: [String]
        /// Whether only the built-in base is up so far.
        var isDeploying = false

        /// What the lab is without, in a sentence.
        package var consequence: String {
            guard !isDeploying else {
                return "the restored cluster is empty; `watch` now deploys your working tree"
            }
            return missing.isEmpty
                ? "it contains all saved edits"
                : "not in the lab until saved again: \(missing.joined(separator: ", "))"
        }
    }

    /// Asks the owner of a watched sandbox, and waits until the new one is healthy.
    ///
    /// - Throws: `WaitError` if the owner ends instead.
    package static func send(to old: SandboxRoll.Entry, in runs: RunFolders) async throws -> Reply {
        try Data().write(to: URL(filePath: "\(old.folder)/restore"))
        // Emulated machines take minutes.
        return try await eventually("`drillctl watch` has restored \(old.id)", within: .seconds(1800)) {
            guard old.record?.owner.isAlive == true else { throw Hopeless("it has ended; see its terminal") }
            return runs.sandboxes.lazy.compactMap {
                saved(Reply.self, at: "\(runs.folder(of: $0))/restored.json")
            }
            .first { $0.old == old.id }
        }
    }

    /// Whether a restore of this sandbox was asked for.
    static func isPending(for sandbox: Sandbox) -> Bool {
        FileManager.default.fileExists(atPath: "\(sandbox.folder)/restore")
    }

    /// Answers from the new sandbox.
    static func reply(_ reply: Reply, in sandbox: Sandbox) throws {
        try JSONEncoder().encode(reply)
            .write(to: URL(filePath: "\(sandbox.folder)/restored.json"), options: .atomic)
    }
}
