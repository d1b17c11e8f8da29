import Basics
package import Evidence
import Judges

extension PlanReview {
    /// The checks of the gate `Plan` for one root.
    package var checks: [Verdict.Check] {
        let ofRules = Rule.allCases.map { rule in
            let breaches = breaches(of: rule)
            let isDeclared = changes.contains { $0.isDeclared && rule == ($0.record == nil ? .data : .mail) }
            let fine = isDeclared ? "only what is declared" : "none is"
            return Verdict.Check(
                name: rule.demand, holds: breaches.isEmpty,
                seen: breaches.isEmpty ? fine : breaches.joined(separator: "; "))
        }
        let ofZone = findings.filter { $0.result == .refused }.map { finding in
            let lines = [finding.reason] + finding.values
            return Verdict.Check(name: finding.subject, holds: false, seen: lines.joined(separator: "\n"))
        }
        guard passes, changes.contains(where: { $0.record != nil }) else { return ofRules + ofZone }
        let warnings = findings.count { $0.result == .warning }
        let seen = "nothing is refused, with \(warnings.counting("warning"))"
        return ofRules + [Verdict.Check(name: "the zone that the plan leaves", holds: true, seen: seen)]
    }

    /// Adds the review's notes, advice and effects on DNS to a verdict.
    package func describe(in verdict: inout Verdict) {
        for finding in findings where finding.result == .warning {
            verdict.noteOnce("\(finding)\(finding.difference.map { " (\($0))" } ?? "").")
        }
        for note in notes { verdict.noteOnce(note) }
        if !passes {
            let other = declaration.map {
                " If it is meant, add \($0) to `drillctl apply` or `drillctl gate --run`."
            }
            verdict.advise("Correct the change.\(other ?? "")")
        }
        let effects = effects
        guard !effects.isEmpty else { return }
        var change = verdict.change ?? Verdict.ChangeReport()
        change.effects += effects
        change.mayDiffer = (change.mayDiffer + usedDeclarations).distinct
        let planned = changedRecords + findings.filter { $0.result == .declared }.map(\.description)
        change.planDigests = (change.planDigests ?? []) + [planned.joined(separator: "\n").utf8.sha256]
        verdict.change = change
    }

    private var effects: [Verdict.ChangeReport.Effect] {
        let judged = findings.filter { $0.result != .warning }
        let ofZone = judged.map { finding in
            Verdict.ChangeReport.Effect(
                finding.result == .declared ? .declared : .lost, finding.entry,
                finding.difference ?? finding.reason)
        }
        let judgedEntries = Set(judged.map(\.entry))
        let ofRecords = changes.compactMap { change -> Verdict.ChangeReport.Effect? in
            if change.isDeclared, let entry = change.entry, !judgedEntries.contains(entry) {
                return .init(.declared, entry, "\(change.action) \(change.address)")
            }
            guard let record = change.record, !change.action.leavesAlone else { return nil }
            let kind: Verdict.ChangeReport.Effect.Kind =
                switch change.action {
                case .create: .added
                case .delete, .forget: .removed
                default: .changed
                }
            return .init(kind, change.address, "\(record.type) \(record.name)")
        }
        return ofZone + ofRecords
    }
}

extension PlanReview.Rule {
    /// The name of the rule's check in a verdict.
    fileprivate var demand: String {
        switch self {
        case .protected: "no protected resource is deleted or replaced"
        case .data: "nothing that may hold data, or that no lab tries, is deleted or replaced"
        case .zone: "no DNS outside the throwaway zone is changed"
        case .mail: "no mail record is deleted"
        }
    }
}
