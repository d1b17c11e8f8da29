import Evidence
import Judges

/// Finds the step that makes the bad-night variant "started over" fail.
///
/// A break is a point at which the operator stops and begins again at step 1. The first attempt has a break after
/// every step. If it fails, each further attempt has only one break, and runs in a fresh sandbox. In the end, the case
/// gets the verdict and the evidence of just one attempt.
struct BreakSearch {
    /// The case's failed first attempt, kept while further attempts find the step that is to blame; otherwise nil.
    private(set) var first: Attempt?
    /// The breaks that are still to be tried, one in each attempt; 3 means starting over after step 3.
    private var untried: ArraySlice<Int> = []

    /// The number of the step after which the next attempt restarts the section; nil before the search begins.
    var step: Int? { untried.first }

    /// Returns the attempt whose verdict the case gets; nil if the case must run again.
    mutating func conclusion(after attempt: Attempt) throws -> Attempt? {
        guard let firstAttempt = first else {
            let mustRunAgain = try beginIfNeeded(with: attempt)
            return mustRunAgain ? nil : attempt
        }
        untried.removeFirst()
        // This attempt tested whether one step is to blame for the case's failure. A pass means that it is not.
        let mustTestNextStep = attempt.verdict.result == .passed && !untried.isEmpty
        if mustTestNextStep { return nil }
        defer { first = nil }
        return try decidingAttempt(first: firstAttempt, last: attempt)
    }

    private func decidingAttempt(first: Attempt, last: Attempt) throws -> Attempt {
        let hasLastFailed = last.verdict.result == .failed
        // Data loss can depend on timing. So an attempt that lost data fails the case, even if later attempts pass.
        if !hasLastFailed, first.hasLostSomething {
            try first.evidence.putBack()
            var failure = first
            failure.verdict.note("No single break was seen to repeat this loss.")
            return failure
        }
        // A case keeps the evidence of only one attempt, so delete that of the first.
        try first.evidence.discardSetAside()
        return hasLastFailed ? last : Self.addingNote(about: first, to: last)
    }

    /// Stops looking for the step that made a case fail, and returns the attempt that originally failed, if any.
    func giveUp() throws -> Attempt? {
        try first?.evidence.putBack()
        return first
    }

    /// Prepares further attempts if `attempt` has failed with several breaks; returns false if none are needed.
    private mutating func beginIfNeeded(with attempt: Attempt) throws -> Bool {
        let section = attempt.record.section
        guard attempt.verdict.result == .failed, section.breaks.count > 1, let lastBreak = section.breaks.last
        else {
            return false
        }
        attempt.say("failed: \(attempt.verdict.reason)")
        attempt.say("looking for the step after which starting over fails, in a fresh sandbox")
        try attempt.evidence.setAside()
        first = attempt
        // The last break is the likeliest cause, so it is tested first. If it came after step 3 of 5, the order is 3,
        // 2, 1, 4, 5.
        let earlierSteps = (1...lastBreak).reversed()
        let laterSteps = (1...section.lines.count).dropFirst(lastBreak)
        untried = ArraySlice(earlierSteps) + laterSteps
        return true
    }

    /// Adds the note that the first attempt has failed.
    ///
    /// Many breaks can reach a limit that a person would not reach, such as systemd's limit on restarts. The later
    /// attempt had only one break and did not fail, which answers the question.
    private static func addingNote(about first: Attempt, to laterAttempt: Attempt) -> Attempt {
        var attempt = laterAttempt
        let reason = first.evidence.journal.redact(first.verdict.reason).brief
        if attempt.verdict.result == .passed {
            attempt.verdict.note(
                "No single break fails this case, but it failed with many breaks in a row: \(reason)")
        } else {
            attempt.verdict.note("This case failed with many breaks in a row: \(reason)")
        }
        return attempt
    }
}

extension Attempt {
    /// Whether this attempt lost a write, or its surveys found a difference.
    fileprivate var hasLostSomething: Bool {
        verdict.cause == .ledger || verdict.survey?.differences.isEmpty == false
            || LedgerComparison.all(in: record).contains(where: \.showsLoss)
    }
}
