import Evidence
import Judges

/// Runs a drill's case before a change, so that the change is applied to the data that the drill's section restores.
///
/// The restore only has to finish here. How well it works is judged when the drill runs by itself.
struct RestoreFirst: Phase {
    let cause = Verdict.Cause.start
    let one: DrillCase
    let plan: DrillPlan

    /// Runs the drill's case with a record of its own; if the case does not restore the lab, the change is unproven.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        let lab = try lab.forFirstRound()
        let scenario = try lab.system.scenario(of: one)
        var drillRecord = plan.completing(lab.newRecord)
        drillRecord.draft = record.draft
        drillRecord.rules = scenario.rules
        try await scenario.arrange?()
        await lab.runAndStopClients(phases(of: scenario), filling: &drillRecord)
        copyFactsOfRestore(from: drillRecord, to: &record)
        guard let ending = drillRecord.ending else { return }
        try Task.checkCancellation()
        lab.backupOutput.show(ending.reason)
        let shownEnding = drillRecord.mayQuoteBackup ? ending.withheld : ending
        throw Objection.unproven(
            .section,
            "nothing was applied, since \(one.drill) has not restored the lab: \(shownEnding)",
            next: "drillctl run \(one.drill)")
    }

    /// Returns the phases that break the lab and restore it, without those that judge the restored data.
    private func phases(of scenario: Scenario) -> [any Phase] {
        let fault = scenario.fault
        return [
            OpenRealBackups(scenario: scenario), Steady(scenario: scenario),
            Inject(fault: fault, backup: scenario.backup), Confirm(fault: fault),
            FollowSection(scenario: scenario, fault: nil, plan: plan),
            Settle(fault: fault, expectation: scenario.expect, plan: plan), StopClients(),
        ]
    }

    /// Copies what the change's verdict needs from the drill: its backups, notes and steps, and whether to hide output.
    private func copyFactsOfRestore(from drillRecord: CaseRecord, to record: inout CaseRecord) {
        record.withholdsOutput = drillRecord.withholdsOutput
        record.section.hasBegun = drillRecord.section.hasBegun
        record.draft.backups = drillRecord.draft.backups
        record.draft.notes = drillRecord.draft.notes
        record.draft.steps = drillRecord.draft.steps
    }
}
