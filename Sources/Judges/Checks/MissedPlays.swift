import Basics
package import Evidence

/// The reasons why the lab may have skipped Ansible plays that production will run.
///
/// A changed file that was not applied for such a reason makes the change unproven, even if the other files
/// were applied.
package enum MissedPlays: String, CaseIterable {
    case noInventory = "it is gone, but `production.inventory` still names it"
    case noHost = "its play matches no host"

    /// Whether one of the files was not applied because plays were skipped.
    package static func areAmong(_ files: [Verdict.ChangeReport.UnappliedFile]) -> Bool {
        objection(to: files) != nil
    }

    /// Returns an objection that names the files whose plays were skipped; nil if there are none.
    static func objection(to files: [Verdict.ChangeReport.UnappliedFile]) -> Objection? {
        let reasonsOfFiles = files.map(\.reason)
        let reasons = allCases.filter { reasonsOfFiles.contains($0.rawValue) }
        guard let firstReason = reasons.first else { return nil }
        let facts = reasons.map { reason in
            let paths = files.filter { file in file.reason == reason.rawValue }.map(\.path)
            return "\(paths.inWords): \(reason.rawValue)"
        }
        return .unproven(
            .notApplied,
            Explanation(["the plays have not run as in production"] + facts, next: firstReason.next))
    }

    private var next: String {
        switch self {
        case .noInventory: "Name the new inventory under `production.inventory` in the manifest."
        case .noHost: "Correct the play's `hosts`, or give the lab a machine for one of them."
        }
    }
}
