import Basics
package import Evidence

/// The reasons for an unapplied file which mean that production may run tasks that the lab did not run.
///
/// Each of them makes a change unproven, even if its other files were applied.
package enum MissedPlays: String, CaseIterable {
    case noInventory = "it is gone, but `production.inventory` still names it"
    case noHost = "its play matches no host"

    /// Whether one of these files has such a reason.
    package static func areAmong(_ files: [Verdict.ChangeReport.UnappliedFile]) -> Bool {
        objection(to: files) != nil
    }

    /// Nil if no file has such a reason.
    static func objection(to files: [Verdict.ChangeReport.UnappliedFile]) -> Objection? {
        let found = allCases.filter { files.map(\.reason).contains($0.rawValue) }
        guard let first = found.first else { return nil }
        let facts = found.map { reason in
            let paths = files.filter { file in file.reason == reason.rawValue }.map(\.path)
            return "\(paths.inWords): \(reason.rawValue)"
        }
        return .unproven(
            .notApplied, Explanation(["the plays have not run as in production"] + facts, next: first.next))
    }

    private var next: String {
        switch self {
        case .noInventory: "Name the new inventory under `production.inventory` in the manifest."
        case .noHost: "Correct the play's `hosts`, or give the lab a machine for one of them."
        }
    }
}
