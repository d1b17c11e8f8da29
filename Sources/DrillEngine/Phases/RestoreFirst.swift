import Evidence
import Judges

/// Runs a drill's case before a change, so that the change is applied to the data that the section restores.
///
/// The drill's own verdict judges that restore, so here it only has to finish.
struct RestoreFirst: Phase {
    let cause = Verdict.Cause.start
    let one: DrillCase
    let plan: DrillPlan

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        let lab = try lab.forFirstRound()
        let scenario = try lab.system.scenario(of: one)
        let fault = scenario.fault
        var first = plan.completing(lab.newRecord)
        first.draft = record.draft
        first.rules = scenario.rules
        try await scenario.arrange?()
        let phases: [any Phase] = [
            OpenRealBackups(scenario: scenario), Steady(scenario: scenario),
            Inject(fault: fault, backup: scenario.backup), Confirm(fault: fault),
            FollowSection(scenario: scenario, fault: nil, plan: plan),
            Settle(fault: fault, expectation: scenario.expect, plan: plan), StopClients(),
        ]
        try? await lab.run(phases, filling: &first)
        await lab.probing.stop(in: lab, &first)
        await lab.clients.abandon()
        record.withholdsOutput = first.withholdsOutput
        record.section.hasBegun = first.section.hasBegun
        record.draft.backups = first.draft.backups
        record.draft.notes = first.draft.notes
        record.draft.steps = first.draft.steps
        guard let ending = first.ending else { return }
        try Task.checkCancellation()
        lab.backupOutput.show(ending.reason)
        let shownEnding = first.mayQuoteBackup ? ending.withheld : ending
        throw Objection.unproven(
            .section,
            "nothing was applied, since \(one.drill) has not restored the lab: \(shownEnding)",
            next: "drillctl run \(one.drill)")
    }
}
