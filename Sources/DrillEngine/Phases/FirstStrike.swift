import Evidence
import Judges

/// Runs the first fault and recovery of a case whose fault strikes twice.
///
/// This recovery only has to finish, because the ordinary case already judges it. The second recovery may replace what
/// the first one left behind. So it is compared with the lab before both faults.
struct FirstStrike: Phase {
    let cause = Verdict.Cause.fault
    let scenario: Scenario
    let plan: DrillPlan

    /// Breaks and recovers the lab a first time, if the case's fault strikes twice.
    ///
    /// This round has its own clients and its own record. Only its survey and its steps go into the case's record.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        let strikesTwice = lab.round == .second
        guard strikesTwice else { return }
        let lab = try lab.forFirstRound()
        var firstRoundRecord = record
        await lab.runAndStopClients(phases, filling: &firstRoundRecord)
        record.survey = firstRoundRecord.survey
        record.draft.steps = firstRoundRecord.draft.steps
        if let ending = firstRoundRecord.ending {
            try Task.checkCancellation()
            throw ending.led(by: ending.result == .failed ? "after the first fault, " : "")
        }
        lab.say("the same fault comes again")
    }

    /// The phases that break the lab, recover it, and take a new backup.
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

extension CaseLab {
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

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws { try await lab.clients.end() }
}
