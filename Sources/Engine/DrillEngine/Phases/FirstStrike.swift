import DrillLab
import Evidence
import Judges

/// Runs the first fault and recovery of a case whose fault strikes twice.
///
/// The first recovery only has to make the lab healthy, because the ordinary case already checks it in full.
///
/// The lab is not surveyed between the two faults. Such a survey would include files that the first recovery has left
/// behind. If the second recovery replaced those files, they would look like lost data.
struct FirstStrike: Phase {
    let cause = Verdict.Cause.fault
    let scenario: Scenario
    let plan: DrillPlan

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let strikesTwice = lab.round == .second
        guard strikesTwice else { return }
        let lab = try lab.forFirstRound()
        var firstRoundRecord = record
        await lab.runAndStopClients(phases, filling: &firstRoundRecord)
        record.survey = firstRoundRecord.survey
        record.draft.steps = firstRoundRecord.draft.steps
        if let ending = firstRoundRecord.ending {
            try Task.checkCancellation()
            let prefixOfReason = ending.result == .failed ? "after the first fault, " : ""
            throw ending.led(by: prefixOfReason)
        }
        lab.say("the same fault comes again")
    }

    private var phases: [any Phase] {
        let fault = scenario.fault
        return [
            Steady(scenario: scenario), Inject(fault: fault, backup: scenario.backup),
            Confirm(fault: fault), FollowSection(scenario: scenario, fault: fault, plan: plan),
            Settle(fault: fault, expectation: scenario.expect, plan: plan), StopClients(),
            BackUpAgain(backup: scenario.backup),
        ]
    }
}

extension CaseContext {
    /// Runs phases, and then stops the probes and the clients, even if a phase has failed.
    ///
    /// The error of a phase is not thrown. The caller finds it in `record.ending`.
    func runAndStopClients(_ phases: [any Phase], filling record: inout CaseRecord) async {
        try? await run(phases, filling: &record)
        await probing.stop(in: self, &record)
        await clients.abandon()
    }
}

/// Stops the ledger's clients without reading their writes back.
struct StopClients: Phase {
    let cause = Verdict.Cause.ledger

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws { try await lab.clients.end() }
}
