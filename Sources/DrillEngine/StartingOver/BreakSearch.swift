import Evidence
import Judges

/// Finds the step that makes the bad-night variant "started over" fail.
///
/// A break is a point at which the operator stops and begins again at step 1. The first attempt has a break after
/// every step. If it fails, each further attempt has only one break, and runs in a fresh sandbox. In the end, the case
/// gets the verdict and the evidence of just one attempt.
struct BreakSearch {
    /// The attempt that failed with many breaks; nil if no search is in progress.
    private(set) var first: Attempt?
    /// The numbers of the steps whose breaks are still to be tried, counted from 1.
    private var untried: ArraySlice<Int> = []

    /// The step after which the next attempt has its only break; nil for the first attempt.
    var step: Int? { untried.first }

    /// Returns the attempt that gives the case its verdict; nil if another attempt is needed.
    mutating func conclusion(after attempt: Attempt) throws -> Attempt? {
        guard let first else {
            let hasBegunSearch = try begin(with: attempt)
            return hasBegunSearch ? nil : attempt
        }
        untried.removeFirst()
        let result = attempt.verdict.result
        if result == .passed, !untried.isEmpty { return nil }

        defer { self.first = nil }
        // A loss of data may depend on the timing of a write. So it fails the case even if it does not happen again.
        if result != .failed, first.hasLostSomething {
            var failure = try giveUp()
            failure?.verdict.note("No single break was seen to repeat this loss.")
            return failure
        }
        try first.evidence.discardSetAside()
        return result == .failed ? attempt : Self.addingWarning(about: first, to: attempt)
    }

    /// Ends the search early: restores the evidence of the first attempt, and returns that attempt if there is one.
    func giveUp() throws -> Attempt? {
        try first?.evidence.putBack()
        return first
    }

    /// Begins the search if the attempt has failed after several breaks, and returns whether it has begun.
    private mutating func begin(with attempt: Attempt) throws -> Bool {
        let section = attempt.record.section
        guard attempt.verdict.result == .failed, section.breaks.count > 1, let lastBreak = section.breaks.last
        else {
            return false
        }
        attempt.say("failed: \(attempt.verdict.reason)")
        attempt.say("looking for the step after which starting over fails, in a fresh sandbox")
        try attempt.evidence.setAside()
        first = attempt
        // The last break before the failure is the most likely cause, so the search goes backwards from there.
        // For example, with 5 steps and a failure after break 3, the order is 3, 2, 1, 4, 5.
        let earlierSteps = (1...lastBreak).reversed()
        let laterSteps = (1...section.lines.count).dropFirst(lastBreak)
        untried = ArraySlice(earlierSteps) + laterSteps
        return true
    }

    /// Returns `attempt` with a warning that quotes the failure of the first attempt.
    ///
    /// That failure is only a warning, because many breaks in a row can reach a limit that a real operator would not
    /// reach, such as systemd's limit on restarts.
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
    /// Whether the attempt has lost a write, or has left a difference in the survey.
    fileprivate var hasLostSomething: Bool {
        verdict.cause == .ledger || verdict.survey?.differences.isEmpty == false
            || LedgerCheck.all(in: record).contains(where: \.showsLoss)
    }
}
