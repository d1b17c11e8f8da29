import Evidence
import Runbooks

/// Formats a decision as text for people.
enum DecisionText {
    static func text(of decision: Decision, nextSteps: [String]) -> String {
        var lines = [headline(of: decision)]
        if !decision.touches.isEmpty { lines.append("") }
        lines += decision.touches.map { touch in "  \(touch.changeClass): \(touch.path) (\(touch.why))" }
        lines += decision.asked.map { "  \($0): asked for with --class" }
        lines += paragraph(titled: "running drills cannot fix this:", listing: decision.reasons)
        lines += decision.drills.flatMap(paragraph(about:))
        if !decision.notes.isEmpty { lines += [""] + decision.notes.map { "note: \($0)" } }
        lines += paragraph(titled: "what to do next:", listing: nextSteps)
        return lines.map(\.withoutControls).joined(separator: "\n") + "\n"
    }

    private static func paragraph(titled title: String, listing items: [String]) -> [String] {
        guard !items.isEmpty else { return [] }
        return ["", title] + items.map { "  \($0)" }
    }

    private static func paragraph(about drill: RequiredRun) -> [String] {
        var lines = ["", heading(of: drill)]
        for drillCase in drill.cases {
            let status = drillCase.obstacles.isEmpty ? "passed " : "missing"
            lines.append("  \(status) \(drillCase.name)")
            lines += details(of: drillCase).map { "            \($0)" }
        }
        return lines
    }

    /// Returns the first line, such as "accepted: 2 files of class vault".
    private static func headline(of decision: Decision) -> String {
        let result = decision.isAccepted ? "accepted" : "refused"
        let files = decision.fileCount == 1 ? "file" : "files"
        let classes = decision.classes.map(\.rawValue).joined(separator: ", ")
        var line = "\(result): \(decision.fileCount) \(files)"
        line += classes.isEmpty ? ", of no class that needs a drill" : " of class \(classes)"
        let flakyCount = decision.drills.flatMap(\.cases).count { $0.earlierFailures != nil }
        if flakyCount > 0 {
            line +=
                "; \(flakyCount) \(flakyCount == 1 ? "case has" : "cases have") also failed with these files"
        }
        return line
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
        var lines = drillCase.obstacles.map(\.message)
        // A bad-night variant applies the same change as its original case, so the effects are not listed again.
        if !drillCase.isVariant, let change = drillCase.applied?.change {
            lines += change.lines
            for file in change.notApplied {
                if let reason = file.reason { lines.append("not applied: \(file.path) (\(reason))") }
            }
        }
        if let share = drillCase.declared {
            lines.append("allowed by `mayDiffer`, and not shown to be restored: \(share)")
        }
        if let failures = drillCase.earlierFailures { lines.append("warning: \(failures)") }
        return lines + drillCase.warnings.map { "warning: \($0)" }
    }
}
