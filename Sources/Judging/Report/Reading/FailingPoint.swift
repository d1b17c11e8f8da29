import Evidence

/// The point at which a case went wrong, which a reader looks for first.
struct FailingPoint: Equatable {
    /// The place in words.
    var words: String
    /// The index of the failed step among the case's steps; nil if it was not a step.
    var step: Int?
}

extension FailingPoint {
    /// Finds the point; nil for a case that passed.
    ///
    /// If the reason has a place in the runbook, a step failed, and it was the last one. Otherwise the journal shows
    /// how far the case came.
    init?(of one: CaseEvidence, steps: [StepSpan]) {
        guard one.verdict.result != .passed else { return nil }
        if let last = steps.last, last.end == nil, one.moment(.verdict) == nil {
            self.init(words: "cut off in the step at line \(last.line)", step: steps.count - 1)
        } else if let last = steps.last, let failed = Self.line(of: one.verdict) {
            let line = failed == last.line ? "" : ", in line \(failed)"
            self.init(words: "the step at line \(last.line)\(line)", step: steps.count - 1)
        } else if one.verdict.kind == .apply, let diagnosis = Diagnosis(one.verdict) {
            self.init(words: diagnosis.headline, step: nil)
        } else if let phase = Self.phase(of: one) {
            self.init(words: phase, step: nil)
        } else {
            self.init(words: "the step at line \(steps.last?.line ?? 0)", step: steps.indices.last)
        }
    }

    /// The runbook line that a verdict blames; verdicts from before 1.6.0 have it only in their reason.
    private static func line(of verdict: Verdict) -> Int? {
        if let explanation = verdict.explanation { return explanation.place?.line }
        return verdict.reason.firstMatch(of: #/^[^:\n]+:(\d+): /#).flatMap { Int($0.1) }
    }

    /// How far the case came; nil if it stopped at a step.
    private static func phase(of one: CaseEvidence) -> String? {
        if one.events.isEmpty { return "its journal is empty" }
        if one.moment(.inject) == nil { return "before the fault: the steady state" }
        let count = { (kind: JournalEntry.Kind) in one.events.count { $0.entry.kind == kind } }
        // A fault that strikes again in the middle of the recovery must be confirmed too.
        if count(.confirmed) < count(.inject) { return "the fault, which was not confirmed" }
        // Stores are also read back after a case has failed earlier.
        if one.moment(.whole) != nil {
            return one.moment(.ledger) == nil
                ? "after it was healthy again" : "after every write was read back"
        }
        if one.moment(.followed) != nil { return "after the section's last step" }
        return one.moment(.stepFinished) == nil ? "before the section's first step" : nil
    }
}
