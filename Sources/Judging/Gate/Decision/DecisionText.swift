import Evidence
import Runbooks

/// Formats a decision as text for people.
enum DecisionText {
    /// Returns the whole report that `drillctl gate` prints, with an empty line between its paragraphs.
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

    /// Returns an empty line, a title and the indented items; nothing if there are no items.
    private static func paragraph(titled title: String, listing items: [String]) -> [String] {
        guard !items.isEmpty else { return [] }
        return ["", title] + items.map { "  \($0)" }
    }

    /// Returns an empty line, a drill's heading, and the status and the details of each of its cases.
    private static func paragraph(about drill: RequiredDrill) -> [String] {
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

    /// Returns the line that names a drill and says why it is required.
    private static func heading(of drill: RequiredDrill) -> String {
        let classes = drill.classes.map(\.rawValue).joined(separator: ", ")
        let section = drill.section.map { ", \"\($0)\"" } ?? ""
        let why =
            drill.touchedData.isEmpty
            ? "for \(classes)" : "since the change touches \(drill.touchedData.inWords)"
        return "\(drill.drill), profile \(drill.profile)\(section), \(why):"
    }

    /// Returns the lines below a case: its obstacles, the effects of the change, and warnings.
    private static func details(of drillCase: RequiredDrill.Case) -> [String] {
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
