import Boundary
import DrillManifest
import Evidence
import Judges
import Machines
import Surveys

/// Waits until the lab is healthy with all its replicas, the fault is gone, and every store accepts writes again.
struct Settle: Phase {
    let cause = Verdict.Cause.health
    let fault: (any FaultInjector)?
    /// The case's own check after the recovery, in addition to the lab's health.
    let expectation: Scenario.Check?
    let plan: DrillPlan

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        if !plan.isByHand { lab.say("waiting until the lab is healthy") }
        var probesSucceededAt = try await awaitRecovery(in: lab, &record)
        // If the fault went away only after the lab was healthy, the recovery lasted until then, and is measured again.
        if try await awaitEndOfFault(in: lab, &record) == .goneLate {
            probesSucceededAt = try await awaitRecovery(in: lab, &record)
        }
        // A recovery by hand has no last step, so it ends when the probes succeed.
        record.followed = record.followed ?? probesSucceededAt
        // Each store must accept a write that was sent after the probes succeeded. This wait is usually short, because the
        // clients kept writing during the checks above.
        try await awaitWrites(since: probesSucceededAt, in: lab) { [record] in await lostData(in: lab, record)
        }
    }

    /// Waits until the lab is healthy and accepts writes, without recording anything.
    func awaitService(in lab: CaseLab) async throws {
        try await awaitWrites(since: awaitHealth(of: lab).at, in: lab) { [] }
    }

    /// Waits until the fault is gone.
    ///
    /// If that cannot be checked, the record gets either a note or a reason why the case is unproven.
    @discardableResult
    func awaitEndOfFault(in lab: CaseLab, _ record: inout CaseRecord) async throws -> FaultEnd {
        let began = lab.now
        let end: FaultEnd
        do {
            end = try await endOfFault(record)
        } catch let error as FaultRemains {
            let wait = lab.wait(since: began)
            // A fault on a folder is harmless if the service has moved out of that folder with all its files.
            if let (machine, path) = error.folder, let after = await survey(of: lab, record),
                let home = record.survey?.before.newHome(of: path, on: machine, in: after)
            {
                record.draft.noteOnce(
                    "The fault stays on \(path) of \(machine). Its service has moved to \(home), with all its files."
                )
                (fault as? any RecheckedFault)?.forget(folder: path, on: machine)
                return try await awaitEndOfFault(in: lab, &record)
            }
            let lost = await lostData(in: lab, record)
            let signs = Explanation(lost + [error.sign], next: lost.isEmpty ? error.next : nil)
            throw Objection.failed(.faultRemains, "\(FaultRemains.words): \(signs)", after: wait)
        } catch let error as WaitError {
            throw Objection.failed(.faultRemains, "\(complaint): \(error)", after: lab.wait(since: began))
        } catch let ending as DrillEnding {
            throw Objection(ending, cause: .faultRemains)
        }
        if case .unproven(let reason) = end {
            record.doubts.append(.unproven(.faultRemains, Explanation([reason])))
        }
        if case .noted(let note) = end { record.note(quoting: note) }
        return end
    }

    /// Waits until the fault is gone: a `RecheckedFault` does the waiting itself, and any other fault is asked repeatedly.
    private func endOfFault(_ record: CaseRecord) async throws -> FaultEnd {
        guard let rechecked = fault as? any RecheckedFault else {
            return try await fault?.askUntilGone(within: plan.settling) ?? .gone
        }
        let personIsStillWorking = plan.isByHand && record.followed == nil
        return try await rechecked.awaitEnd(within: personIsStillWorking ? plan.settling : nil)
    }

    /// The first words of the reason if the lab does not recover.
    private var complaint: String {
        "not healthy after \(plan.isByHand ? "the recovery by hand" : "the section was followed")"
    }

    /// Waits until the lab is healthy, and records the recovery time; returns the moment when the probes succeeded.
    private func awaitRecovery(in lab: CaseLab, _ record: inout CaseRecord) async throws -> Double {
        let began = lab.now
        var (seen, probesSucceededAt) = try await awaitHealth(of: lab)
        // If the comparison with the baseline had to wait, the lab may have broken again meanwhile, especially while a
        // person works on it. So its health is checked again.
        while try await hadToWaitForBaseline(lab) {
            (seen, probesSucceededAt) = try await awaitHealth(of: lab)
        }
        // The section had to print that writes were lost, and did not. This fails the case only now, because an unhealthy
        // lab would be the more important reason.
        if let missingLossNotice = record.section.silence {
            throw Objection.failed(
                .section, Explanation([missingLossNotice]), withoutOutput: Explanation([missingLossNotice]))
        }
        seen = seen.mapValues(record.shown)
        let healthy = try lab.mark(.whole(.init(seen: seen, seconds: lab.now - began)))
        lab.say(
            "healthy again" + (fault is any RecheckedFault ? "; checking that the fault is gone" : ""),
            seen: seen.inOneLine)
        record.healthy = healthy
        let sinceFault = healthy - (record.injected ?? 0)
        let delayedByDrill = record.draft.waitedSeconds ?? 0
        record.draft.recoverySeconds = sinceFault - delayedByDrill + record.section.humanSeconds
        await lab.probing.stop(in: lab, &record)
        return probesSucceededAt
    }

    /// Waits until the lab is healthy and the case's own check succeeds.
    ///
    /// - Returns: What the checks have observed, and the moment at which the lab's probes succeeded.
    private func awaitHealth(of lab: CaseLab) async throws -> (seen: [String: String], at: Double) {
        // Waiting cannot help if a probe needs a machine that is off, unless a person can still switch it on.
        if !plan.isByHand, let words = try await (lab.system as? any ProbedSystem)?.probeWithoutMachine() {
            throw Objection.failed(cause, "\(complaint): \(words)", withoutOutput: "\(complaint): \(words)")
        }
        let began = lab.now
        do {
            let seen = try await lab.system.becomesHealthy(within: plan.settling)
            let probesSucceededAt = lab.now
            let expected = try await expectation?() ?? [:]
            return (seen.merging(expected) { _, new in new }, probesSucceededAt)
        } catch let error where error is WaitError || error is Unhealthy {
            let withoutOutput: Explanation? = (error as? Unhealthy).map { unhealthy in
                "\(complaint): \(unhealthy.names.joined(separator: ", "))"
            }
            let waitBegan = (error as? WaitError).map { lab.now - $0.waited.seconds } ?? began
            throw Objection.failed(
                cause, "\(complaint): \(error)", withoutOutput: withoutOutput,
                after: lab.wait(since: waitBegan))
        }
    }

    /// Waits until every store acknowledges a write that was sent after `moment`.
    ///
    /// If the wait times out, `hint` supplies possible causes for the error message.
    private func awaitWrites(since moment: Double, in lab: CaseLab, hint: () async -> [String]) async throws {
        let began = lab.now
        do { try await lab.clients.getThrough(since: moment) } catch let error as WaitError {
            let wait = lab.wait(since: began)
            throw Objection.failed(
                cause, "\(complaint): \(Explanation(await hint()) + error.explanation)",
                withoutOutput: "a store accepts no writes after the recovery", after: wait)
        }
    }

    /// Describes the data that has disappeared or shrunk since the first survey.
    private func lostData(in lab: CaseLab, _ record: CaseRecord) async -> [String] {
        guard let rules = record.rules, let after = await survey(of: lab, record) else { return [] }
        return record.survey?.compare(after, by: rules).differences.filter(\.isLostData).facts ?? []
    }

    /// Surveys the lab with its data; nil if a difference in the data cannot fail this case, or if the survey fails.
    private func survey(of lab: CaseLab, _ record: CaseRecord) async -> LabSurvey? {
        guard record.rules?.areEnforced == true, record.surveysData, let first = record.survey?.before else {
            return nil
        }
        return try? await (lab.system as? any SurveyedSystem)?.survey(withData: true, after: first)
    }

    /// Waits until the lab matches its baseline again, and returns whether the first comparison found a difference.
    ///
    /// The baseline is the recorded state of those parts of the lab that a recovery must leave as they were.
    private func hadToWaitForBaseline(_ lab: CaseLab) async throws -> Bool {
        guard let baseline = lab.draft.baseline else {
            throw Objection.unproven(
                cause, "the lab's state was not recorded before the fault, so it cannot be compared")
        }
        // The wait lasts 30 s, or the whole settling time if a person repairs the lab. On a busy host, a single comparison
        // may take longer than that, and a slow host must not look like a loss. So at least three comparisons are tried, and
        // none is interrupted. A comparison cannot hang, since each of its commands has its own deadline.
        let until = ContinuousClock.now + (plan.isByHand ? plan.settling : .seconds(30))
        var comparisons = 0
        func mayCheckAgain() -> Bool { comparisons < 3 || .now < until }
        while true {
            comparisons += 1
            let difference: String?
            do {
                difference = try await baseline.change(in: lab.system.sandbox)
            } catch let error where error is DrillError || error is NotYet {
                difference = "\(error)"
            } catch let error where (error is ControlError || error is MachineError) && mayCheckAgain() {
                // A machine answers late, or the person who recovers the lab has just switched it off.
                difference = "\(error)"
            }
            guard let difference else { return comparisons > 1 }
            guard mayCheckAgain() else { throw Objection.failed(cause, "\(complaint): \(difference)") }
            try await Task.sleep(for: .seconds(1))
        }
    }
}

extension FaultInjector {
    /// Asks the fault's `isGone()` until it returns true; nil from that method means that the fault has no such check.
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
