import Evidence
import Testing

@testable import Apply

struct RehearsalTests {
    @Test(
        arguments: [
            ([.passed, .passed, .passed], .passed), ([.notApplied, .passed, .passed], .notApplied),
            ([.notApplied, .notPassed, .passed], .notPassed), ([.notPassed], .notPassed),
            ([.nothingToApply], .nothingToApply),
        ] as [([Rehearsal.Outcome], Rehearsal.Outcome)])
    func `the variants run whenever the gate can still accept the change`(
        outcomes: [Rehearsal.Outcome], worst: Rehearsal.Outcome
    ) async {
        var waiting = outcomes[...]
        let found = await Rehearsal.Outcome.of([nil, .appliedTwice, .takenBack]) { _ in
            waiting.popFirst() ?? .notApplied
        }
        #expect(found == worst && waiting.isEmpty)
    }
}
