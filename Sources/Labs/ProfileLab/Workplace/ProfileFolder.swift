import Foundation
package import Operator
package import Runbooks

/// One folder under `Fixtures/`: a profile's runbook, human, plays, inventory and parity manifest.
package struct ProfileFolder: Sendable {
    /// The profile's name.
    package let name: String
    /// The folder on this host.
    package let path: String
    /// The path of the runbook: the profile's own, or the one that CLUSTER_RECOVERY names.
    package let runbookPath: String

    /// The profile that DRILL_PROFILE names, or else `lab`.
    package static var chosen: String { Settings.current.profile ?? Checkout.defaultProfile }

    /// Finds a profile in a checkout.
    ///
    /// - Throws: ``DrillError`` when there is no such profile, with the names of those there are.
    package init(name: String, checkout: String) throws {
        path = try Checkout(path: checkout).folder(ofProfile: name)
        self.name = name
        // If this file is missing, reading it fails. Falling back to the profile's own runbook would drill another text
        // than the one that was asked for.
        runbookPath = Settings.current.runbook ?? "\(path)/CLUSTER_RECOVERY.md"
    }

    /// The names of all profiles of a checkout, sorted.
    package static func names(in checkout: String) -> [String] { Checkout(path: checkout).profileNames }

    /// Reads the runbook.
    package func runbook() throws -> Runbook { try Runbook(contentsOf: runbookPath) }

    /// Reads the table of the simulated human.
    package func human() throws -> HumanTable {
        let file = "\(path)/human.yml"
        guard let data = FileManager.default.contents(atPath: file) else {
            throw DrillError(
                "the table of manual steps \(file) cannot be read", next: "restore it from the repository")
        }
        return try HumanTable(yaml: String(decoding: data, as: UTF8.self), name: "human.yml")
    }

    /// What `<placeholders>` in the runbook stand for in this profile's sandbox.
    package let bindings: [String: String] = Self.placeholders
    static let placeholders = ["first-node": "pi1", "database-node": "pi2"]
}
