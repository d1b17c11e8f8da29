import Evidence
import Judges

/// Breaks and recovers the lab a first time, if the case is a variant in which the same fault strikes twice.
///
/// The ordinary case already judges this first recovery, so here it only has to finish. The second recovery is compared with
/// the lab before the first fault, because it may replace things that the first recovery left behind.
struct FirstStrike: Phase {
    let cause = Verdict.Cause.fault
    let scenario: Scenario
    let plan: DrillPlan

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard lab.round == .second else { return }
        let lab = try lab.forFirstRound()
        let fault = scenario.fault
        var firstRoundRecord = record
        let phases: [any Phase] = [
            Steady(scenario: scenario), Inject(fault: fault, backup: scenario.backup),
            Confirm(fault: fault), FollowSection(scenario: scenario, fault: fault, plan: plan),
            Settle(fault: fault, expectation: scenario.expect, plan: plan), StopClients(),
            BackUpAgain(backup: scenario.backup),
        ]
        // An error is stored in `firstRoundRecord.ending`, and is thrown below, after the clients have stopped.
        try? await lab.run(phases, filling: &firstRoundRecord)
        await lab.probing.stop(in: lab, &firstRoundRecord)
        await lab.clients.abandon()
        record.survey = firstRoundRecord.survey
        record.draft.steps = firstRoundRecord.draft.steps
        guard let ending = firstRoundRecord.ending else { return lab.say("the same fault comes again") }
        try Task.checkCancellation()
        throw ending.led(by: ending.result == .failed ? "after the first fault, " : "")
    }
}

/// Stops the ledger's clients without reading their writes back.
struct StopClients: Phase {
    let cause = Verdict.Cause.ledger

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws { try await lab.clients.end() }
}
