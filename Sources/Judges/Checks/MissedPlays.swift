import Basics
package import Evidence

/// The reasons for an unapplied file with which production may run tasks that the lab has not run.
///
/// They make a change unproven, whatever else it has applied.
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
            "\(files.filter { $0.reason == reason.rawValue }.map(\.path).inWords): \(reason.rawValue)"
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
