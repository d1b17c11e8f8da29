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

    /// The only step after which the operator starts over in the next attempt; nil for the first attempt.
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

    /// Chooses whether the first or the last attempt of a finished search gives the case its verdict.
    private func decidingAttempt(first: Attempt, last: Attempt) throws -> Attempt? {
        let hasFoundFailingBreak = last.verdict.result == .failed
        // A loss can depend on timing, so later attempts may not repeat it. It still fails the case.
        if !hasFoundFailingBreak, first.hasLostSomething {
            var failure = try giveUp()
            failure?.verdict.note("No single break was seen to repeat this loss.")
            return failure
        }
        try first.evidence.discardSetAside()
        return hasFoundFailingBreak ? last : Self.addingWarning(about: first, to: last)
    }

    /// Ends the search early: restores the evidence of the first attempt, and returns that attempt if there is one.
    func giveUp() throws -> Attempt? {
        try first?.evidence.putBack()
        return first
    }

    /// Begins the search if the attempt has failed after starting over more than once; returns whether it has begun.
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
        // The last break is the likeliest cause. If it came after step 3 of 5, the order is 3, 2, 1, 4, 5.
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
