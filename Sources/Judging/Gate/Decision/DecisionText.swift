import Basics
import Evidence
import Runbooks

/// Formats a decision as text for people: the reason on the first line, and the next step on the last.
enum DecisionText {
    /// `refusal` is nil if the change is accepted.
    static func text(of decision: Decision, refusal: Refusal?) -> String {
        var lines = paragraph(of: decision.classes.compactMap { files(of: $0, in: decision) })
        lines += decision.asked.map { "  \($0): asked for with --class" }
        lines += paragraph(titled: "running drills cannot fix this:", of: shortened(decision.reasons))
        // The correction of a failure outdates every verdict, so it does not matter which ones are missing now.
        let failed = decision.drills.filter { $0.cases.contains(where: \.hasFailed) }
        lines += (failed.isEmpty ? decision.drills : failed).flatMap(paragraph(about:))
        if !decision.notes.isEmpty { lines += [""] + decision.notes.map { "note: \($0)" } }
        guard let refusal else { return joined(["accepted: \(reasonToAccept(decision))"] + lines) }
        return text(of: refusal, around: lines)
    }

    /// The text for a call of `--run` that starts nothing.
    static func text(of refusal: Refusal, preventingRun reasons: [String]) -> String {
        let title = "nothing was run, because running drills cannot fix this:"
        return text(of: refusal, around: paragraph(titled: title, of: shortened(reasons)))
    }

    private static func text(of refusal: Refusal, around details: [String]) -> String {
        let alternatives = paragraph(titled: "instead of the next step:", of: refusal.alternatives)
        return joined(
            ["refused: \(refusal.reason)"] + details + alternatives + ["", "next: \(refusal.next)"])
    }

    private static func joined(_ lines: [String]) -> String {
        lines.map(\.withoutControls).joined(separator: "\n") + "\n"
    }

    private static func paragraph(titled title: String? = nil, of items: [String]) -> [String] {
        guard !items.isEmpty else { return [] }
        return ["", title].compactMap(\.self) + items.map { "  \($0)" }
    }

    private static func shortened(_ reasons: [String]) -> [String] {
        let shown = 12
        guard reasons.count > shown else { return reasons }
        return reasons.prefix(shown) + ["and \(reasons.count - shown) more, which `gate --json` lists"]
    }

    /// One line for all files of a class; nil if only `--class` has asked for it.
    private static func files(of changeClass: ChangeClass, in decision: Decision) -> String? {
        let touches = decision.touches.filter { $0.changeClass == changeClass }
        guard !touches.isEmpty else { return nil }
        let why = touches.map(\.why).distinct.joined(separator: "; ")
        return "\(changeClass): \(touches.map(\.path).distinct.inBrief) (\(why))"
    }

    private static func paragraph(about drill: RequiredRun) -> [String] {
        var lines = ["", heading(of: drill)]
        for drillCase in drill.cases {
            let name =
                drillCase.hasNeededNoLab ? "the change, built and compared with the base" : drillCase.name
            lines.append("  \(status(of: drillCase)) \(name)")
            lines += details(of: drillCase).map { "            \($0)" }
        }
        return lines
    }

    private static func status(of drillCase: RequiredRun.Case) -> String {
        if drillCase.obstacles.isEmpty { return "passed " }
        if drillCase.hasFailed { return "failed " }
        if drillCase.obstacles.contains(where: { $0.setback != nil }) { return "unproven" }
        return drillCase.obstacles.allSatisfy { $0.remedy == .approval } ? "waiting" : "missing"
    }

    private static func reasonToAccept(_ decision: Decision) -> String {
        guard !decision.drills.isEmpty else { return "no changed file needs a drill" }
        let cases = decision.drills.flatMap(\.cases)
        let names = decision.drills.map(\.drill).distinct
        var reason =
            cases.allSatisfy(\.hasNeededNoLab)
            ? "no image and no chart has changed, so no lab is needed"
            : "\(names.inWords) \(names.count == 1 ? "has" : "have") passed"
        if cases.contains(where: { !$0.toApprove.isEmpty }) { reason += ", with your approval" }
        let flakyCount = cases.count { $0.earlierFailures != nil }
        if flakyCount > 0 {
            reason +=
                "; \(flakyCount) \(flakyCount == 1 ? "case has" : "cases have") also failed with these files"
        }
        return reason
    }

    private static func heading(of drill: RequiredRun) -> String {
        let classes = drill.classes.map(\.rawValue).joined(separator: ", ")
        let section = drill.section.map { ", \"\($0)\"" } ?? ""
        let why =
            drill.touchedData.isEmpty
            ? "for \(classes)" : "since the change touches \(drill.touchedData.inWords)"
        return "\(drill.drill), profile \(drill.profile)\(section), \(why):"
    }

    private static func details(of drillCase: RequiredRun.Case) -> [String] {
        var lines = drillCase.obstacles.flatMap(\.lines)
        // A bad-night variant applies the same change as its original case, so the effects are not listed again.
        if !drillCase.isVariant, let change = drillCase.applied?.change {
            lines += change.lines
            for reason in change.notApplied.compactMap(\.reason).distinct {
                let paths = change.notApplied.filter { $0.reason == reason }.map(\.path)
                lines.append("not applied: \(paths.inBrief) (\(reason))")
            }
        }
        if let share = drillCase.declared {
            lines.append("allowed by `mayDiffer`, and not shown to be restored: \(share)")
        }
        if let failures = drillCase.earlierFailures { lines.append("warning: \(failures)") }
        return lines + drillCase.warnings.map { "warning: \($0)" }
    }
}

extension RequiredRun.Case {
    fileprivate var hasNeededNoLab: Bool { applied?.change?.changesNothing == true }
}
