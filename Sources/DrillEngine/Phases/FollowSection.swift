import Boundary
import Evidence
import Foundation
import Judges
import Operator
import Runbooks

/// Follows the section of the runbook exactly as it is written.
///
/// Some cases inject a second fault after a certain step, which is a relapse. The section is then followed up to that step,
/// and after the relapse it is followed again from its beginning.
struct FollowSection: Phase {
    let cause = Verdict.Cause.section
    let scenario: Scenario
    let fault: (any FaultInjector)?
    let plan: DrillPlan

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        let confirmed = record.confirmed ?? 0
        try await Self.requireWrites(to: fault?.bystanders ?? [], since: confirmed, in: lab)
        var player = lab.player(human: plan.human, stepDeadline: plan.stepDeadline)
        player.bindings = plan.bindings
        player.slips = plan.slips
        if record.withholdsOutput { player.backupOutput = lab.backupOutput }
        // Redundant stores must accept writes while a machine is broken. Check that before the operator repairs the machine.
        player.beforeTouchingMachines = { [fault] in
            try await Self.requireWrites(to: fault?.survivors ?? [], since: confirmed, in: lab)
        }
        if let relapse = scenario.relapse {
            guard let beginning = plan.section.ending(after: relapse.after) else {
                throw Objection.unproven(
                    cause,
                    "no item of the section says \"\(relapse.after)\", after which this case injects the fault again"
                )
            }
            try await player.follow(beginning, filling: &record)
            try await Inject(fault: relapse.fault, isRelapse: true).run(in: lab, &record)
            try await Confirm(fault: relapse.fault, isRelapse: true).run(in: lab, &record)
        }
        let outputs =
            if plan.variant?.kind == .startedOver {
                try await StartingOver(scenario: scenario, plan: plan, player: player).follow(
                    in: lab, &record)
            } else {
                try await player.follow(plan.section, filling: &record)
            }
        try lab.mark(.followed(.init(steps: record.draft.steps.count)))
        if let notice = scenario.lossNotice { checkLossNotice(notice, in: outputs, of: lab, &record) }
        record.section.healsItself = scenario.healsItself
        record.endSection(of: scenario, at: lab.now)
    }

    /// Checks that a step of the section has printed the required message about lost writes.
    ///
    /// If the message is missing or incomplete, that is only recorded here. `Settle` fails the case for it later.
    private func checkLossNotice(
        _ notice: Scenario.LossNotice, in outputs: [String], of lab: CaseLab, _ record: inout CaseRecord
    ) {
        let isReported = outputs.contains { $0.contains(notice.words) }
        if !isReported {
            let mayHaveLostNothing = record.backedUp == nil && lab.system is any ProbedSystem
            let prefix = mayHaveLostNothing ? "" : "writes are lost, but "
            record.section.silence = prefix + "no step of the section printed \"\(notice.words)\""
        } else if let time = notice.lastSurvivor?(outputs) {
            record.ledger.reportedLoss = record.injectedAt?.timeIntervalSince(time)
        } else if notice.lastSurvivor != nil {
            record.section.silence =
                "writes are lost, but no step of the section printed the time of the last surviving "
                + "commit; see docs/runbooks.md"
        }
    }

    /// Waits until each of these stores has acknowledged a write that was sent after the fault was confirmed.
    private static func requireWrites(to stores: Set<String>, since confirmed: Double, in lab: CaseLab)
        async throws
    {
        guard !stores.isEmpty else { return }
        do { try await lab.clients.getThrough(since: confirmed, to: stores) } catch let error as WaitError {
            throw Objection.failed(
                .health, "stores that should survive this fault accept no writes" + "last seen: \(error)",
                after: lab.wait(since: lab.now - error.waited.seconds))
        }
    }
}

extension CaseRecord {
    /// Notes that the section has reached its end, or that the recovery is left to a person.
    mutating func endSection(of scenario: Scenario, at moment: Double) {
        ledger.mayExceedBudget = scenario.lossNotice?.mayExceedBudget == true
        section.isFollowed = true
        if !section.isByHand { followed = moment }
    }
}

extension SectionPlayer {
    /// Follows a section, records its steps, and returns what each of them printed.
    @discardableResult
    func follow(_ section: Section, filling record: inout CaseRecord) async throws -> [String] {
        record.section.hasBegun = true
        let (outcome, ending) = try await follow(section)
        record.draft.steps += outcome.steps.map(Verdict.Step.init)
        record.addSandboxRemarks(of: outcome)
        for failed in outcome.steps.flatMap(\.failedCommands) {
            record.note(
                quoting:
                    "\(outcome.file):\(failed.line): `\(failed.command)` failed with exit status \(failed.status)"
            )
        }
        if outcome.steps.contains(where: \.succeeded) { record.section.hasSucceededStep = true }
        record.section.humanSeconds += outcome.humanMinutes * 60
        guard let ending else { return outcome.steps.map(\.stdout) }
        // A step that failed only because the sandbox lacks something proves nothing about the runbook. This excuse does not
        // apply if the section was altered on purpose (a mutation): the step that installs the thing may have been left out.
        if ending.result == .failed, record.rules?.accountsForDamage == true, record.draft.mutation == nil,
            let step = outcome.steps.last, let lack = await (system as? any ProbedSystem)?.lack(shownBy: step)
        {
            throw Objection.unproven(.section, ending.explanation + lack)
        }
        throw ending
    }
}

/// Records that a person has taken the place of the section.
struct HandOver: Phase {
    let cause = Verdict.Cause.section
    let scenario: Scenario
    let moment: Double

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        record.endSection(of: scenario, at: moment)
    }
}
