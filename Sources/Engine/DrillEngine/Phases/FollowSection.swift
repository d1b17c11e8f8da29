import Boundary
import DrillManifest
import Evidence
import Foundation
import Judges
import Operator
import Runbooks

/// Follows the section of the runbook exactly as it is written.
///
/// Some cases inject a second fault in the middle of the section. The steps before that fault run first. After the
/// fault, the section starts again from its first step.
struct FollowSection: Phase {
    let cause = Verdict.Cause.section
    let scenario: Scenario
    let fault: (any FaultInjector)?
    let plan: DrillPlan

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let confirmed = record.confirmed ?? 0
        // The stores that the fault does not affect must accept writes before the section begins.
        try await Self.requireWrites(to: fault?.bystanders ?? [], since: confirmed, in: lab)
        let player = makePlayer(confirmedAt: confirmed, in: lab, record)
        try await followUntilRelapse(with: player, in: lab, &record)
        let outputs =
            if plan.variant?.kind == .startedOver {
                try await StartingOver(scenario: scenario, plan: plan, player: player).follow(
                    in: lab, &record)
            } else {
                try await player.follow(plan.section, filling: &record)
            }
        try lab.mark(.followed(.init(steps: record.draft.steps.count)))
        if let notice = scenario.lossNotice {
            checkLossNotice(notice, in: outputs, isLossCertain: isLossCertain(in: lab, record), &record)
        }
        record.section.healsItself = scenario.healsItself
        record.endSection(of: scenario, at: lab.now)
    }

    /// Returns the player that runs the section's steps in place of the operator.
    private func makePlayer(confirmedAt confirmed: Double, in lab: CaseContext, _ record: CaseRecord)
        -> SectionPlayer
    {
        var player = lab.player(human: plan.human, stepDeadline: plan.stepDeadline)
        player.bindings = plan.bindings
        player.slips = plan.slips
        if record.withholdsOutput { player.backupOutput = lab.backupOutput }
        // A store with a replica must keep accepting writes while one machine is broken. Check that before a manual
        // step repairs the machine.
        player.beforeTouchingMachines = { [fault] in
            try await Self.requireWrites(to: fault?.survivors ?? [], since: confirmed, in: lab)
        }
        return player
    }

    /// Runs the first steps of the section, and then injects and confirms the case's second fault (its relapse).
    ///
    /// Most cases have no second fault, and this function then does nothing.
    private func followUntilRelapse(
        with player: SectionPlayer, in lab: CaseContext, _ record: inout CaseRecord
    )
        async throws
    {
        guard let relapse = scenario.relapse else { return }
        guard let stepsBeforeRelapse = plan.section.ending(after: relapse.after) else {
            throw Objection.unproven(
                cause,
                "no item of the section says \"\(relapse.after)\", after which this case injects the fault again"
            )
        }
        try await player.follow(stepsBeforeRelapse, filling: &record)
        try await Inject(fault: relapse.fault, isRelapse: true).run(in: lab, &record)
        try await Confirm(fault: relapse.fault, isRelapse: true).run(in: lab, &record)
    }

    /// Whether this case is known to lose writes, so that an error message may say "writes are lost".
    ///
    /// Call this only for a case that requires its section to print a message (`Scenario.lossNotice`).
    private func isLossCertain(in lab: CaseContext, _ record: CaseRecord) -> Bool {
        // In a lab that is defined in Swift, a case requires a message from the runbook only if it loses writes.
        let isFromManifest = lab.system.surveyed != nil
        if !isFromManifest { return true }
        // In a manifest, `mustReport` can require a message about anything. But a case that takes a backup is expected
        // to restore it, and so to lose the later writes.
        let hasTakenBackup = record.backedUp != nil
        return hasTakenBackup
    }

    /// Checks that the section has printed the required message about lost writes.
    ///
    /// If the message is missing, the problem is stored in `record.section.silence`. The later phase `Settle` then
    /// fails the case.
    ///
    /// - Parameters:
    ///   - outputs: What each step has printed.
    ///   - isLossCertain: Whether to begin the description of that problem with "writes are lost".
    private func checkLossNotice(
        _ notice: Scenario.LossNotice, in outputs: [String], isLossCertain: Bool, _ record: inout CaseRecord
    ) {
        guard outputs.contains(where: { $0.contains(notice.words) }) else {
            let prefix = isLossCertain ? "writes are lost, but " : ""
            record.section.silence = prefix + "no step of the section printed \"\(notice.words)\""
            return
        }
        // Some notices also require the time of the last write that was not lost.
        guard let findLastSurvivingWrite = notice.lastSurvivor else { return }
        if let time = findLastSurvivingWrite(outputs) {
            record.ledger.reportedLoss = record.injectedAt?.timeIntervalSince(time)
        } else {
            record.section.silence =
                "writes are lost, but no step of the section printed the time of the last surviving "
                + "commit; see docs/runbooks.md"
        }
    }

    /// Fails the case unless each of `stores` accepts a write after `confirmed`, the time of the fault's confirmation.
    private static func requireWrites(to stores: Set<String>, since confirmed: Double, in lab: CaseContext)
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
    /// Records that the section has ended at `moment`.
    ///
    /// If a person repairs the lab by hand instead, the end time is not known yet. The phase `Settle` records it later,
    /// when the probes succeed.
    mutating func endSection(of scenario: Scenario, at moment: Double) {
        // Some cases lose more writes than the map allows on purpose, to test that the section reports the loss. Record
        // that too, so that the check of the writes accepts it.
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
        addSteps(of: outcome, to: &record)
        guard let ending else { return outcome.steps.map(\.stdout) }
        if ending.result == .failed, let lack = await lackOfSandbox(shownBy: outcome, record) {
            // A step that failed only because the sandbox lacks something proves nothing about the runbook.
            throw Objection.unproven(.section, ending.explanation + lack)
        }
        throw ending
    }

    /// Records the steps that have run, their failed commands, and the time that a person would have needed.
    private func addSteps(of outcome: SectionOutcome, to record: inout CaseRecord) {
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
    }

    /// Explains a step that failed only because the sandbox lacks something, such as an Ansible module.
    ///
    /// - Returns: Nil if the failure counts against the runbook.
    private func lackOfSandbox(shownBy outcome: SectionOutcome, _ record: CaseRecord) async -> Explanation? {
        // Manifests with a `schema` below 4 keep their older rule: a failed step is always blamed on the runbook.
        // Never blame the sandbox in a mutation test, which removes steps on purpose. A removed step may be the one
        // that installs the missing tool.
        let isSectionAltered = record.draft.mutation != nil
        guard record.rules?.schema.accountsForDamage == true, !isSectionAltered,
            let lastStep = outcome.steps.last
        else { return nil }
        return await system.surveyed?.lack(shownBy: lastStep)
    }
}

/// Records that a person will repair the lab by hand, as in `drillctl break`, so the section's steps are not run.
struct HandOver: Phase {
    let cause = Verdict.Cause.section
    let scenario: Scenario
    let moment: Double

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        record.endSection(of: scenario, at: moment)
    }
}
