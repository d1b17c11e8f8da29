import Evidence
import Judges

/// In a `struckTwice` variant, breaks and recovers the lab once before the round that is judged.
///
/// The plain case already judges this first recovery, so here it only has to finish. The lab is later compared with its
/// state before the first fault, because the second recovery may replace things that the first one left behind.
struct FirstStrike: Phase {
    let cause = Verdict.Cause.fault
    let scenario: Scenario
    let plan: DrillPlan

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard lab.round == .second else { return }
        let lab = try lab.forFirstRound()
        let fault = scenario.fault
        var first = record
        let phases: [any Phase] = [
            Steady(scenario: scenario), Inject(fault: fault, backup: scenario.backup),
            Confirm(fault: fault), FollowSection(scenario: scenario, fault: fault, plan: plan),
            Settle(fault: fault, expectation: scenario.expect, plan: plan), StopClients(),
            BackUpAgain(backup: scenario.backup),
        ]
        try? await lab.run(phases, filling: &first)
        await lab.probing.stop(in: lab, &first)
        await lab.clients.abandon()
        record.survey = first.survey
        record.draft.steps = first.draft.steps
        guard let ending = first.ending else { return lab.say("the same fault comes again") }
        try Task.checkCancellation()
        throw ending.led(by: ending.result == .failed ? "after the first fault, " : "")
    }
}

/// Stops the ledger's clients without reading their writes back.
struct StopClients: Phase {
    let cause = Verdict.Cause.ledger

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws { try await lab.clients.end() }
}
