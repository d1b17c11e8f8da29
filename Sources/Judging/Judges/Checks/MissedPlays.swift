import Basics
package import Evidence

/// The reasons why the lab may skip an Ansible play that production will run.
///
/// One file skipped for such a reason is enough to make the whole change unproven.
package enum MissedPlays: String, CaseIterable {
    case noInventory = "it is gone, but `production.inventory` still names it"
    case noHost = "its play matches no host"

    package static func areAmong(_ files: [Verdict.ChangeReport.UnappliedFile]) -> Bool {
        objection(to: files) != nil
    }

    static func objection(to files: [Verdict.ChangeReport.UnappliedFile]) -> Objection? {
        func paths(skippedFor reason: MissedPlays) -> [String] {
            files.filter { $0.reason == reason.rawValue }.map(\.path)
        }
        let reasons = allCases.filter { !paths(skippedFor: $0).isEmpty }
        guard let advice = reasons.first?.next else { return nil }
        let facts = reasons.map { "\(paths(skippedFor: $0).inWords): \($0.rawValue)" }
        return .unproven(
            .notApplied, Explanation(["the plays have not run as in production"] + facts, next: advice))
    }

    private var next: String {
        switch self {
        case .noInventory: "Name the new inventory under `production.inventory` in the manifest."
        case .noHost: "Correct the play's `hosts`, or give the lab a machine for one of them."
        }
    }
}
