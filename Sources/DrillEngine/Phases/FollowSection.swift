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
    private func makePlayer(confirmedAt confirmed: Double, in lab: CaseLab, _ record: CaseRecord)
        -> SectionPlayer
    {
        var player = lab.player(human: plan.human, stepDeadline: plan.stepDeadline)
        player.bindings = plan.bindings
        player.slips = plan.slips
        if record.withholdsOutput { player.backupOutput = lab.backupOutput }
        // Redundant stores must accept writes while a machine is broken, so check them before its repair.
        player.beforeTouchingMachines = { [fault] in
            try await Self.requireWrites(to: fault?.survivors ?? [], since: confirmed, in: lab)
        }
        return player
    }

    /// Follows the section up to the step after which a second fault strikes, and then injects and confirms that fault.
    ///
    /// Such a fault is a relapse. Nothing is done if the case has none.
    private func followUntilRelapse(with player: SectionPlayer, in lab: CaseLab, _ record: inout CaseRecord)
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

    /// Whether writes are certainly lost, given that the case requires a loss notice.
    private func isLossCertain(in lab: CaseLab, _ record: CaseRecord) -> Bool {
        // A lab written in Swift requires the notice only after a real loss. A manifest may require it for any reason.
        let isFromManifest = lab.system is any ProbedSystem
        let hasTakenBackup = record.backedUp != nil
        return !isFromManifest || hasTakenBackup
    }

    /// Checks that the section has printed the required message about lost writes.
    ///
    /// If it has not, a complaint is stored in `record.section.silence`. `Settle` fails the case for it later.
    ///
    /// - Parameters:
    ///   - outputs: What each step has printed.
    ///   - isLossCertain: Whether the complaint about a missing message may say that writes are lost.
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
    ///
    /// A recovery by hand gets no end time here. `Settle` sets it when the probes succeed.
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

    /// Returns what the sandbox lacked for the failed last step; nil if the sandbox is not to blame.
    private func lackOfSandbox(shownBy outcome: SectionOutcome, _ record: CaseRecord) async -> Explanation? {
        // This needs `schema: 4` or higher in the manifest.
        let rulesAllowExcuse = record.rules?.accountsForDamage == true
        // A section that was altered on purpose may have lost the step that installs the missing thing.
        let isSectionAltered = record.draft.mutation != nil
        guard rulesAllowExcuse, !isSectionAltered, let lastStep = outcome.steps.last else { return nil }
        return await (system as? any ProbedSystem)?.lack(shownBy: lastStep)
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
