import Evidence
import Judges

/// Finds the step that makes the bad-night variant "started over" fail.
///
/// A break is a point at which the operator stops and begins again at step 1. The first attempt has a break after
/// every step. If it fails, each further attempt has only one break, and runs in a fresh sandbox. In the end, the case
/// gets the verdict and the evidence of just one attempt.
struct BreakSearch {
    /// The first attempt, which started over several times and failed; nil if no search is in progress.
    private(set) var first: Attempt?
    /// The breaks that are still to be tried, one in each attempt; 3 means starting over after step 3.
    private var untried: ArraySlice<Int> = []

    /// The number of the step after which the next attempt restarts the section; nil before the search begins.
    var step: Int? { untried.first }

    /// Returns the attempt that gives the case its verdict; nil if the search needs another attempt.
    ///
    /// - Parameter attempt: The attempt that has just finished.
    mutating func conclusion(after attempt: Attempt) throws -> Attempt? {
        guard let first else {
            let hasBegunSearch = try beginIfNeeded(with: attempt)
            return hasBegunSearch ? nil : attempt
        }
        untried.removeFirst()
        // In the search, each attempt starts over just once. If it passes, the next attempt tries another step.
        let goesOn = attempt.verdict.result == .passed && !untried.isEmpty
        if goesOn { return nil }
        defer { self.first = nil }
        return try decidingAttempt(first: first, last: attempt)
    }

    /// Chooses whether the first or the last attempt gives the case its verdict.
    ///
    /// The first attempt restarted the section after every step, and failed. The last attempt restarted it only once.
    private func decidingAttempt(first: Attempt, last: Attempt) throws -> Attempt? {
        let hasLastFailed = last.verdict.result == .failed
        // Data loss can depend on timing. So a loss in the first attempt fails the case, even if it did not recur.
        if !hasLastFailed, first.hasLostSomething {
            var failure = try giveUp()
            failure?.verdict.note("No single break was seen to repeat this loss.")
            return failure
        }
        try first.evidence.discardSetAside()
        return hasLastFailed ? last : Self.addingWarning(about: first, to: last)
    }

    /// Ends the search, and returns the failed first attempt; nil if no search has begun.
    ///
    /// The evidence of that attempt was moved away during the search, and is now moved back.
    func giveUp() throws -> Attempt? {
        try first?.evidence.putBack()
        return first
    }

    /// Begins to search for the step after which starting over fails; returns false if no search is needed.
    ///
    /// A search is needed if the attempt has failed, and its operator has started the section over more than once.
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
        // The last restart before the failure is the likeliest cause, so it is tried first. If it came after step 3 of
        // 5, the steps are tried in the order 3, 2, 1, 4, 5.
        let earlierSteps = (1...lastBreak).reversed()
        let laterSteps = (1...section.lines.count).dropFirst(lastBreak)
        untried = ArraySlice(earlierSteps) + laterSteps
        return true
    }

    /// Returns `attempt` with a warning that quotes the failure of the first attempt.
    ///
    /// In the first attempt, the operator started over many times in a row. That can reach a limit that a real operator
    /// would not reach, such as systemd's limit on restarts. So that failure is only a warning.
    private static func addingWarning(about first: Attempt, to attempt: Attempt) -> Attempt {
        var attempt = attempt
        let finding =
            attempt.verdict.result == .passed ? "No single break fails this case, but it" : "This case"
        let reason = first.evidence.journal.redact(first.verdict.reason).brief
        attempt.verdict.warn("\(finding) failed with many breaks in a row: \(reason)")
        return attempt
    }
}

extension Attempt {
    /// Whether this attempt lost a write, or its surveys found a difference.
    fileprivate var hasLostSomething: Bool {
        verdict.cause == .ledger || verdict.survey?.differences.isEmpty == false
            || LedgerCheck.all(in: record).contains(where: \.showsLoss)
    }
}
