package import Evidence
import Report
package import Runbooks

/// The summary at the end of a game day: one line for each section, and one for the backups of each profile.
package struct GameDayClosing: Sendable {
    /// The lines, in the plan's order.
    package let lines: [[String]]
    /// Whether every case that the plan runs has passed, each other section is excused, and the backups have no gap.
    package let allPassed: Bool

    /// The headings of the lines' columns.
    package static let heads = ["PROFILE", "SECTION", "VERDICT", "CASES", "RECOVERY AT MOST"]

    package init(
        _ plan: GameDayPlan, _ board: GameDayBoard, data: [DataTable], undrilled: [UndrilledSection] = []
    ) {
        var allPassed = data.allSatisfy { $0.result == .passed } && undrilled.allSatisfy(\.isExcused)
        let ofSections = plan.rows.map { row in
            let asked = plan.asked(in: row)
            let verdicts = asked.filter { !plan.leftOut.contains($0) || board.hasAnswer($0) }.map(
                board.verdict)
            let notRun = asked.count - verdicts.count
            let results = verdicts.map { $0?.result ?? .unproven }
            let passed = results.count { $0 == .passed }
            allPassed = allPassed && passed == results.count
            let result: Verdict.Result =
                results.contains(.failed) ? .failed : passed == results.count ? .passed : .unproven
            // A case that never recovered has no time, and the maximum of the others would hide that.
            let times = verdicts.map { $0?.recoverySeconds }
            let worst = times.contains(nil) ? nil : times.compactMap(\.self).max()
            return [
                row.profile, row.section, verdicts.isEmpty ? "not run" : result.rawValue,
                "\(passed) of \(asked.count) passed" + (notRun == 0 ? "" : ", \(notRun) not run"),
                "\(worst?.asTime ?? "-") of \(row.recoveryBudget.seconds.asTime)",
            ]
        }
        let ofBackups = data.filter { !$0.rows.isEmpty || !$0.isKnown }.map { table in
            let gaps = table.rows.count(where: \.isOpenGap)
            return [
                table.profile, "The backups", table.result.rawValue,
                table.isKnown ? gaps.counting("gap") : "-", "-",
            ]
        }
        let ofOthers = undrilled.map {
            [$0.profile, $0.title, $0.isExcused ? "waived" : "failed", $0.reason, "-"]
        }
        lines = ofSections + ofOthers + ofBackups
        self.allPassed = allPassed
    }
}
