package import DrillLab
package import Evidence
package import Judges

/// Restores the lab's data with a drill, so that a change such as a migration can be tried on the restored data.
///
/// The restore only has to finish. Its quality is not judged here.
package struct RestoreFirst: Phase {
    package let cause = Verdict.Cause.start
    package let one: DrillCase
    package let plan: DrillPlan

    package init(one: DrillCase, plan: DrillPlan) {
        self.one = one
        self.plan = plan
    }

    package func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        // The drill only prepares the lab. It gets its own clients and record, so that the change is judged separately.
        let lab = try lab.forFirstRound()
        let scenario = try lab.system.scenario(of: one)
        let blankRecord = lab.newRecord
        var drillRecord = plan.completing(blankRecord)
        drillRecord.draft = record.draft
        drillRecord.rules = scenario.rules
        try await scenario.arrange?()
        await lab.runAndStopClients(phases(of: scenario), filling: &drillRecord)
        copyFactsOfRestore(from: drillRecord, to: &record)
        guard let ending = drillRecord.ending else { return }
        try Task.checkCancellation()
        lab.backupOutput.show(ending.reason)
        // The reason may quote data from a production backup, which must stay out of the verdict.
        let shownEnding = drillRecord.mayQuoteBackup ? ending.withheld : ending
        throw Objection.unproven(
            .section,
            "nothing was applied, since \(one.drill) has not restored the lab: \(shownEnding)",
            next: "drillctl run \(one.drill)")
    }

    private func phases(of scenario: Scenario) -> [any Phase] {
        let fault = scenario.fault
        return [
            OpenRealBackups(scenario: scenario), Steady(scenario: scenario),
            Inject(fault: fault, backup: scenario.backup), Confirm(fault: fault),
            FollowSection(scenario: scenario, fault: nil, plan: plan),
            Settle(fault: fault, expectation: scenario.expect, plan: plan), StopClients(),
        ]
    }

    private func copyFactsOfRestore(from drillRecord: CaseRecord, to record: inout CaseRecord) {
        record.withholdsOutput = drillRecord.withholdsOutput
        record.section.hasBegun = drillRecord.section.hasBegun
        record.draft.backups = drillRecord.draft.backups
        record.draft.notes = drillRecord.draft.notes
        record.draft.steps = drillRecord.draft.steps
    }
}
