import Evidence
import Judges

/// Looks for one break that is enough to fail a case which has failed after many.
///
/// Each try needs a fresh sandbox. The case has one verdict, and the evidence of the attempt that has given it.
struct BreakSearch {
    /// The attempt that has failed after many breaks; nil until there is one.
    private(set) var first: Attempt?
    private var untried: ArraySlice<Int> = []

    /// The only step to break after in the next attempt; nil for the first attempt.
    var step: Int? { untried.first }

    /// The attempt that gives the case its verdict; nil if another one is needed.
    mutating func conclusion(after attempt: Attempt) throws -> Attempt? {
        guard let first else { return try begin(with: attempt) ? nil : attempt }
        untried.removeFirst()
        let result = attempt.verdict.result
        guard result != .passed || untried.isEmpty else { return nil }
        defer { self.first = nil }
        // A loss may depend on the moment of a write, so it counts even if it does not come again.
        if result != .failed, first.hasLostSomething {
            var failure = try giveUp()
            failure?.verdict.note("No single break was seen to repeat this loss.")
            return failure
        }
        try first.evidence.discardSetAside()
        guard result != .failed else { return attempt }
        // Many breaks in a row can exhaust what no person would, such as systemd's limit on starts.
        var last = attempt
        let finding = result == .passed ? "No single break fails this case, but it" : "This case"
        let reason = first.evidence.journal.redact(first.verdict.reason).brief
        last.verdict.warn("\(finding) failed with many breaks in a row: \(reason)")
        return last
    }

    /// The first attempt, with its evidence in its place again; nil if there is no search.
    func giveUp() throws -> Attempt? {
        try first?.evidence.putBack()
        return first
    }

    private mutating func begin(with attempt: Attempt) throws -> Bool {
        let section = attempt.record.section
        guard attempt.verdict.result == .failed, section.breaks.count > 1, let last = section.breaks.last
        else {
            return false
        }
        attempt.say("failed: \(attempt.verdict.reason)")
        attempt.say("looking for the step after which starting over fails, in a fresh sandbox")
        try attempt.evidence.setAside()
        // The break right before the failure is the likeliest.
        first = attempt
        untried = ArraySlice((1...last).reversed()) + (1...section.lines.count).dropFirst(last)
        return true
    }
}

extension Attempt {
    fileprivate var hasLostSomething: Bool {
        verdict.cause == .ledger || verdict.survey?.differences.isEmpty == false
            || LedgerCheck.all(in: record).contains(where: \.showsLoss)
    }
}
