import Evidence
import Judges

/// Runs a drill's case before a change, so that the change is applied to the data that the drill's section restores.
///
/// The restore only has to finish here. How well it works is judged when the drill runs by itself.
struct RestoreFirst: Phase {
    let cause = Verdict.Cause.start
    let one: DrillCase
    let plan: DrillPlan

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        let lab = try lab.forFirstRound()
        let scenario = try lab.system.scenario(of: one)
        let fault = scenario.fault
        var drillRecord = plan.completing(lab.newRecord)
        drillRecord.draft = record.draft
        drillRecord.rules = scenario.rules
        try await scenario.arrange?()
        let phases: [any Phase] = [
            OpenRealBackups(scenario: scenario), Steady(scenario: scenario),
            Inject(fault: fault, backup: scenario.backup), Confirm(fault: fault),
            FollowSection(scenario: scenario, fault: nil, plan: plan),
            Settle(fault: fault, expectation: scenario.expect, plan: plan), StopClients(),
        ]
        // An error is stored in `drillRecord.ending`, and is reported below, after the clients have stopped.
        try? await lab.run(phases, filling: &drillRecord)
        await lab.probing.stop(in: lab, &drillRecord)
        await lab.clients.abandon()
        record.withholdsOutput = drillRecord.withholdsOutput
        record.section.hasBegun = drillRecord.section.hasBegun
        record.draft.backups = drillRecord.draft.backups
        record.draft.notes = drillRecord.draft.notes
        record.draft.steps = drillRecord.draft.steps
        guard let ending = drillRecord.ending else { return }
        try Task.checkCancellation()
        lab.backupOutput.show(ending.reason)
        let shownEnding = drillRecord.mayQuoteBackup ? ending.withheld : ending
        throw Objection.unproven(
            .section,
            "nothing was applied, since \(one.drill) has not restored the lab: \(shownEnding)",
            next: "drillctl run \(one.drill)")
    }
}
