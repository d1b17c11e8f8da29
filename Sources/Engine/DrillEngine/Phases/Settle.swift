import Boundary
import DrillLab
import DrillManifest
import Evidence
import FaultsAndProbes
import Judges
import Machines
import Provisioning
import Surveys

/// Waits until the lab is healthy with all its replicas, the fault is gone, and every store accepts writes again.
struct Settle: Phase {
    let cause = Verdict.Cause.health
    let fault: (any FaultInjector)?
    /// The case's own check after the recovery, in addition to the lab's health.
    let expectation: Scenario.Check?
    let plan: DrillPlan

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        if !plan.isByHand { lab.say("waiting until the lab is healthy") }
        var probesSucceededAt = try await awaitRecovery(in: lab, &record)
        // If the fault went away only after the lab became healthy, the recovery took longer. So measure it again.
        if try await awaitEndOfFault(in: lab, &record) == .goneLate {
            probesSucceededAt = try await awaitRecovery(in: lab, &record)
        }
        record.draft.sandbox.load = lab.host.endRecovery()
        // After a recovery by hand, the section has no end time yet.
        record.followed = record.followed ?? probesSucceededAt
        try await awaitWrites(since: probesSucceededAt, in: lab) { [record] in
            await lostData(in: lab, record)
        }
    }

    /// Waits until the lab is healthy and accepts writes, without recording anything.
    func awaitService(in lab: CaseContext) async throws {
        try await awaitWrites(since: awaitHealth(of: lab).at, in: lab) { [] }
    }

    @discardableResult
    func awaitEndOfFault(in lab: CaseContext, _ record: inout CaseRecord) async throws -> FaultEnd {
        let began = lab.now
        let end: FaultEnd
        do {
            end = try await endOfFault(record)
        } catch let error as FaultRemains {
            let wait = lab.wait(since: began)
            if await ignoreFolderIfServiceMoved(error, in: lab, &record) {
                return try await awaitEndOfFault(in: lab, &record)
            }
            throw await objection(to: error, after: wait, in: lab, record)
        } catch let error as WaitError {
            throw Objection.failed(.faultRemains, "\(complaint): \(error)", after: lab.wait(since: began))
        } catch let ending as DrillEnding {
            throw Objection(ending, cause: .faultRemains)
        }
        if case .unknown(let reason) = end {
            record.doubts.append(.unproven(.faultRemains, Explanation([reason.asQuote])))
        }
        if case .noted(let note) = end { record.note(quoting: note) }
        return end
    }

    /// Stops looking for the fault in a folder that its service no longer uses.
    ///
    /// For example, a database has moved from a damaged disk to another machine, with all its files. The old folder may
    /// then stay damaged.
    ///
    /// - Returns: Whether the service has moved.
    private func ignoreFolderIfServiceMoved(
        _ remains: FaultRemains, in lab: CaseContext, _ record: inout CaseRecord
    ) async -> Bool {
        guard let (machine, path) = remains.folder, let after = await survey(of: lab, record),
            let newMachine = record.survey?.before.newHome(of: path, on: machine, in: after)
        else { return false }
        record.draft.noteOnce(
            "The fault stays on \(path) of \(machine). Its service has moved to \(newMachine), with all its files."
        )
        fault?.rechecked?.forget(folder: path, on: machine)
        return true
    }

    private func objection(
        to remains: FaultRemains, after wait: Objection.Wait, in lab: CaseContext, _ record: CaseRecord
    ) async -> Objection {
        let lost = await lostData(in: lab, record)
        // The advice is for a check that may be wrong, but lost data shows that it is right.
        let advice = lost.isEmpty ? remains.next : nil
        let signs = Explanation(lost + [remains.sign.asQuote], next: advice)
        return .failed(.faultRemains, "\(FaultRemains.words): \(signs)", after: wait)
    }

    private func endOfFault(_ record: CaseRecord) async throws -> FaultEnd {
        guard let rechecked = fault?.rechecked else {
            return try await fault?.askUntilGone(within: plan.settling) ?? .gone
        }
        let personIsStillWorking = plan.isByHand && record.followed == nil
        return try await rechecked.awaitEnd(within: personIsStillWorking ? plan.settling : nil)
    }

    /// The first words of the reason if the lab does not recover.
    private var complaint: String {
        "not healthy after \(plan.isByHand ? "the recovery by hand" : "the section was followed")"
    }

    /// Waits until the lab is healthy, and records the recovery time.
    ///
    /// - Returns: The moment when the probes succeeded. The recovery time ends later, when all other checks have
    ///   succeeded too.
    private func awaitRecovery(in lab: CaseContext, _ record: inout CaseRecord) async throws -> Double {
        let began = lab.now
        var health = try await awaitHealth(of: lab)
        // Returning to the baseline can take time, in which the lab may break again.
        while try await hadToWaitForBaseline(lab) { health = try await awaitHealth(of: lab) }
        // A missing warning matters less than an unhealthy lab, so it is checked after the health.
        try requireWarningOfLostWrites(in: record)
        let seen = health.seen.mapValues(record.shown)
        let healthyAgain = JournalEntry.whole(.init(seen: seen, seconds: lab.now - began))
        let allChecksSucceededAt = try lab.mark(healthyAgain)
        lab.say(
            "healthy again" + (fault?.rechecked != nil ? "; checking that the fault is gone" : ""),
            seen: seen.inOneLine)
        recordRecoveryTime(healthyAt: allChecksSucceededAt, in: &record)
        await lab.probing.stop(in: lab, &record)
        return health.at
    }

    private func requireWarningOfLostWrites(in record: CaseRecord) throws {
        guard let missingWarning = record.section.silence else { return }
        let reason = Explanation([missingWarning])
        // The reason quotes no output of the lab, so it also serves where that output must be hidden.
        throw Objection.failed(.section, reason, withoutOutput: reason)
    }

    /// The drill's own delays do not count, but the time that a person would need for the manual steps does.
    private func recordRecoveryTime(healthyAt healthy: Double, in record: inout CaseRecord) {
        record.healthy = healthy
        let sinceFault = healthy - (record.injected ?? 0)
        let delayedByDrill = record.draft.waitedSeconds ?? 0
        record.draft.recoverySeconds = sinceFault - delayedByDrill + record.section.humanSeconds
    }

    /// Waits until the lab is healthy and the case's own check succeeds.
    ///
    /// - Returns: What the checks have observed, and the moment at which the lab's probes succeeded.
    private func awaitHealth(of lab: CaseContext) async throws -> (seen: [String: String], at: Double) {
        // Fail at once if a probe needs a machine that is off. In a recovery by hand, the person may still switch it on.
        if !plan.isByHand, let (probe, machine) = try await lab.system.probeWithoutMachine() {
            let words = Explanation(
                ["\(complaint): \(probe): \(machine) is still off"], next: StoppedStep.switchingOn)
            throw Objection.failed(cause, words, withoutOutput: words)
        }
        let began = lab.now
        do {
            let seen = try await lab.system.becomesHealthy(within: plan.settling)
            let probesSucceededAt = lab.now
            let expected = try await expectation?() ?? [:]
            return (seen.merging(expected) { _, new in new }, probesSucceededAt)
        } catch let error where error is WaitError || error is Unhealthy {
            throw objection(toUnhealthyLab: error, checkedSince: began, in: lab)
        }
    }

    private func objection(
        toUnhealthyLab error: any Error, checkedSince firstCheckBegan: Double, in lab: CaseContext
    ) -> Objection {
        // The verdict needs a reason without the lab's output if the lab has data from a production backup.
        let namesOnly: Explanation? = (error as? Unhealthy).map { unhealthy in
            "\(complaint): \(unhealthy.names.joined(separator: ", "))"
        }
        // If one check has timed out, the drill has waited in vain only for the duration of this check.
        let timedOutCheckBegan = (error as? WaitError).map { timeout in lab.now - timeout.waited.seconds }
        let failedWait = lab.wait(since: timedOutCheckBegan ?? firstCheckBegan)
        return .failed(cause, "\(complaint): \(error)", withoutOutput: namesOnly, after: failedWait)
    }

    /// Waits until every store acknowledges a write that was sent after `moment`.
    ///
    /// If the wait times out, `hint` supplies possible causes for the error message.
    private func awaitWrites(since moment: Double, in lab: CaseContext, hint: () async -> [String])
        async throws
    {
        let began = lab.now
        do { try await lab.clients.awaitAcknowledgedWrites(since: moment) } catch let error as WaitError {
            let wait = lab.wait(since: began)
            throw Objection.failed(
                cause, "\(complaint): \(Explanation(await hint()) + error.quotingOutput)",
                withoutOutput: "a store accepts no writes after the recovery", after: wait)
        }
    }

    private func lostData(in lab: CaseContext, _ record: CaseRecord) async -> [String] {
        guard let rules = record.rules, let after = await survey(of: lab, record) else { return [] }
        var record = record
        // The quiet run would give way to this recovery, which has failed.
        lab.host.endRecovery()
        try? await lab.addPlainRuns(to: &record)
        return record.survey?.compare(after, by: rules).differences.filter(\.isLostData).facts ?? []
    }

    /// Surveys the lab with its data; nil if the survey fails, or if this case does not judge data.
    private func survey(of lab: CaseContext, _ record: CaseRecord) async -> LabSurvey? {
        guard record.surveysData, let first = record.survey?.before else { return nil }
        return try? await lab.system.survey(withData: true, after: first)
    }

    /// Waits until the lab matches its baseline, and returns false if it matched at once.
    private func hadToWaitForBaseline(_ lab: CaseContext) async throws -> Bool {
        guard let baseline = lab.draft.baseline else {
            throw Objection.unproven(
                cause, "the lab's state was not recorded before the fault, so it cannot be compared")
        }
        let deadline = ContinuousClock.now + (plan.isByHand ? plan.settling : .seconds(30))
        var comparisons = 0
        // On a busy host, a single comparison may last until the deadline. So at least three comparisons are allowed.
        // They need no overall timeout, because each of their commands has its own.
        func mayCheckAgain() -> Bool { comparisons < 3 || .now < deadline }
        while true {
            comparisons += 1
            let difference = try await difference(from: baseline, in: lab, mayCheckAgain: mayCheckAgain)
            guard let difference else { return comparisons > 1 }
            guard mayCheckAgain() else { throw Objection.failed(cause, "\(complaint): \(difference)") }
            try await Task.sleep(for: .seconds(1))
        }
    }

    /// Describes how the lab differs from its baseline; nil if it matches.
    ///
    /// An error that may go away is returned as a difference, so that the caller tries again.
    private func difference(from baseline: Baseline, in lab: CaseContext, mayCheckAgain: () -> Bool)
        async throws -> String?
    {
        do {
            return try await lab.system.change(since: baseline)
        } catch let error where error is DrillError || error is NotYet {
            return "\(error)"
        } catch let error where (error is ControlError || error is MachineError) && mayCheckAgain() {
            // A machine did not answer. It may be slow, or a person may just have switched it off. So try again.
            return "\(error)"
        }
    }
}

extension FaultInjector {
    /// Calls `isGone()` until it returns true.
    ///
    /// If the first call returns nil, this fault cannot be checked, and the result is a note for the verdict.
    fileprivate func askUntilGone(within timeout: Duration) async throws -> FaultEnd {
        switch try await isGone() {
        case nil: return .noted("It was not checked whether the fault is gone, only that the lab is healthy.")
        case true?: return .gone
        case false?:
            return try await eventually("the fault is gone", within: timeout, every: .milliseconds(300)) {
                try await isGone() == true ? FaultEnd.goneLate : nil
            }
        }
    }
}
