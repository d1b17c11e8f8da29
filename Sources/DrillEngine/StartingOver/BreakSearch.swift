import Evidence

/// Looks for one break that is enough to fail a case which has failed after many.
///
/// A try that is not the last throws the search, and the case begins again in a fresh sandbox. So the case has one
/// verdict, and its evidence is that of the last try.
struct BreakSearch: Error {
    let evidence: EvidenceCase
    let started: Timestamp
    /// Why the case has failed after all its breaks.
    private let reason: String
    /// The steps to break after, the one of the present try first.
    private(set) var untried: ArraySlice<Int>

    /// Nil unless a case has failed after several breaks.
    init?(after verdict: Verdict, breaks: [Int], among steps: Int, in evidence: EvidenceCase) {
        guard verdict.result == .failed, breaks.count > 1, let last = breaks.last else { return nil }
        (self.evidence, started) = (evidence, verdict.started)
        reason = evidence.journal.redact(verdict.reason).brief
        // The break right before the failure is the likeliest.
        untried = ArraySlice((1...last).reversed()) + (1...steps).dropFirst(last)
    }

    /// What is left to try after a verdict; nil if that one stands.
    func next(after verdict: Verdict) -> BreakSearch? {
        var rest = self
        rest.untried.removeFirst()
        return verdict.result == .passed && !rest.untried.isEmpty ? rest : nil
    }

    /// The verdict of the last try, with the first failure if that try has not explained it.
    func concluding(_ verdict: Verdict) -> Verdict {
        guard verdict.result != .failed else { return verdict }
        var verdict = verdict
        let finding = verdict.result == .passed ? "No single break fails this case, but it" : "This case"
        verdict.note("\(finding) failed with many breaks in a row: \(reason)")
        return verdict
    }
}
