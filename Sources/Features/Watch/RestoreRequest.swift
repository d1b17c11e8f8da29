package import DrillEngine

/// A request to `drillctl watch` to reset its lab, with the id of that lab.
package typealias RestoreRequest = LabRequest<String, RestoreResult>

/// The reply to a `RestoreRequest`: the lab that `drillctl watch` has restored, and which saved edits it lacks.
package struct RestoreResult: Codable, Sendable {
    package let id: String
    /// Seconds from the start of the restore until the lab was verified healthy.
    package let seconds: Double
    /// The saved edits that the checkpoint does not have.
    var missing: [String] = []
    /// Whether only the built-in base is up so far.
    var isDeploying = false

    /// A sentence that tells the user which edits the restored lab lacks.
    package var consequence: String {
        guard !isDeploying else {
            return "the restored cluster is empty; `watch` now deploys your working tree"
        }
        return missing.isEmpty
            ? "it contains all saved edits"
            : "not in the lab until saved again: \(missing.joined(separator: ", "))"
    }
}
