import DrillKit
import Evidence
import Runbooks
import Testing

/// Two steps of a section to swap; a step that depends on another cannot come before it.
struct Swap: Sendable, CustomTestStringConvertible {
    /// Words of the step that comes first in the runbook.
    let first: String
    /// Words of the step that comes after it.
    let second: String
    /// The result that the drill must have with the steps swapped.
    var due = Verdict.Result.failed
    /// Why that result is due.
    let reason: String

    var testDescription: String { "\(second), before: \(first)" }
}

extension Control {
    /// The swaps to drill: all of them, or those with a step that STEP names.
    ///
    /// A swap whose words are in no step is kept, so that its drill fails.
    func inTurn(_ swaps: [Swap]) -> [Swap] {
        swaps.filter { swap in
            [swap.first, swap.second].contains { (try? removal(of: $0))?.isWanted ?? true }
        }
    }

    /// Follows the section with two steps swapped, and expects the result that is due.
    func comesToWhatIsDue(_ swap: Swap, sourceLocation: SourceLocation = #_sourceLocation) async throws {
        let (first, second) = try (removal(of: swap.first).step, removal(of: swap.second).step)
        let label = "lines \(first.line) and \(second.line) swapped"
        let verdict = try await verdict(label, dueToPass: swap.due == .passed) { plan in
            plan.section = plan.section.swapping(first, second)
        }
        #expect(
            verdict.result == swap.due, "\(swap.reason): \(verdict.reason)", sourceLocation: sourceLocation)
    }
}
