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
    /// The steps, counted from 1, that are still to be tried as the only point at which the operator starts over.
    private var untried: ArraySlice<Int> = []

    /// The only step after which the operator starts over in the next attempt; nil for the first attempt.
    var step: Int? { untried.first }

    /// Takes a finished attempt, and returns the attempt that gives the case its verdict; nil if another one is needed.
    ///
    /// A break is a point at which the operator starts over. If the first attempt fails with many breaks, each further
    /// attempt tries a single one. The search ends when such an attempt does not pass, or when every step has been tried.
    mutating func conclusion(after attempt: Attempt) throws -> Attempt? {
        guard let first else {
            let hasBegunSearch = try beginIfNeeded(with: attempt)
            return hasBegunSearch ? nil : attempt
        }
        untried.removeFirst()
        let goesOn = attempt.verdict.result == .passed && !untried.isEmpty
        if goesOn { return nil }
        defer { self.first = nil }
        return try decidingAttempt(first: first, last: attempt)
    }

    /// Chooses whether the first or the last attempt of a finished search gives the case its verdict.
    private func decidingAttempt(first: Attempt, last: Attempt) throws -> Attempt? {
        let hasFoundFailingBreak = last.verdict.result == .failed
        // The first attempt may have lost data only because of the timing of a write. That loss is still real. So the
        // first attempt gives the verdict, even though no later attempt has failed.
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
        // The search begins with the last step after which the operator started over, because that is the most likely
        // cause. For example, with 5 steps and a failure when starting over after step 3, the order is 3, 2, 1, 4, 5.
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
    /// Whether a write was lost in this attempt, or the survey after the recovery differs from the one before the fault.
    fileprivate var hasLostSomething: Bool {
        verdict.cause == .ledger || verdict.survey?.differences.isEmpty == false
            || LedgerCheck.all(in: record).contains(where: \.showsLoss)
    }
}
