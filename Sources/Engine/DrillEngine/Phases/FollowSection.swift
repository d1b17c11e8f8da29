import Boundary
import DrillLab
import DrillManifest
import Evidence
import Judges
import Operator
import Runbooks

/// Follows the section of the runbook exactly as it is written.
struct FollowSection: Phase {
    let cause = Verdict.Cause.section
    let scenario: Scenario
    let fault: (any FaultInjector)?
    let plan: DrillPlan

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let confirmed = record.confirmed ?? 0
        try await Self.requireWrites(to: fault?.bystanders ?? [], since: confirmed, in: lab)
        let player = makePlayer(confirmedAt: confirmed, in: lab, record)
        let outputs =
            if plan.variant?.kind == .startedOver {
                try await StartingOver(scenario: scenario, plan: plan, player: player).follow(
                    in: lab, &record)
            } else {
                try await player.follow(plan.section, filling: &record)
            }
        try lab.mark(.followed(.init(steps: record.draft.steps.count)))
        if let words = scenario.mustReport, !outputs.contains(where: { $0.contains(words) }) {
            // `mustReport` can be about anything. But a case that takes a backup restores it, and so loses the later writes.
            let prefix = record.backedUp == nil ? "" : "writes are lost, but "
            record.section.silence = prefix + "no step of the section printed \"\(words)\""
        }
        record.section.healsItself = scenario.healsItself
        record.endSection(at: lab.now)
    }

    private func makePlayer(confirmedAt confirmed: Double, in lab: CaseContext, _ record: CaseRecord)
        -> SectionPlayer
    {
        var player = lab.player(human: plan.human, stepDeadline: plan.stepDeadline)
        player.slips = plan.slips
        if record.withholdsOutput { player.backupOutput = lab.backupOutput }
        // A store with a replica must keep accepting writes while one machine is broken. Check that before a manual
        // step repairs the machine.
        player.beforeTouchingMachines = { [fault] in
            try await Self.requireWrites(to: fault?.survivors ?? [], since: confirmed, in: lab)
        }
        return player
    }

    private static func requireWrites(to stores: Set<String>, since confirmed: Double, in lab: CaseContext)
        async throws
    {
        guard !stores.isEmpty else { return }
        do { try await lab.clients.awaitAcknowledgedWrites(since: confirmed, to: stores) } catch let error
            as WaitError
        {
            throw Objection.failed(
                .health, "stores that should survive this fault accept no writes" + "last seen: \(error)",
                after: lab.wait(since: lab.now - error.waited.seconds))
        }
    }
}

extension CaseRecord {
    /// After a recovery by hand the end time is not known yet, and `Settle` records it when the probes succeed.
    mutating func endSection(at moment: Double) {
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

    private func addSteps(of outcome: SectionOutcome, to record: inout CaseRecord) {
        record.draft.steps += outcome.steps.map(Verdict.Step.init)
        record.addSandboxRemarks(of: outcome)
        for failed in outcome.steps.flatMap(\.failedCommands) {
            record.section.failedLines = (record.section.failedLines ?? []) + [failed.line]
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
        // A mutation removes steps on purpose, perhaps the one that installs the missing tool. So the sandbox is not to
        // blame then.
        let isSectionAltered = record.draft.mutation != nil
        guard !isSectionAltered, let lastStep = outcome.steps.last else { return nil }
        return await system.lack(shownBy: lastStep)
    }
}

/// Records that a person will repair the lab by hand, as in `drillctl break`, so the section's steps are not run.
struct HandOver: Phase {
    let cause = Verdict.Cause.section
    let moment: Double

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        record.endSection(at: moment)
    }
}
