import Boundary
import Evidence
import Judges

/// Reboots the machines and checks the lab again, unless the recovery or the change has altered nothing but data.
struct Reboot: Phase {
    let cause = Verdict.Cause.restart
    /// How long the lab's services may take to start after the boot.
    let timeout: Duration
    /// The drill's `Settle` phase, for repeating its checks after the boot; nil in `drillctl apply`.
    var settling: Settle?

    /// Reboots the machines and checks the lab again, or notes in the verdict why the reboot is left out.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, rules.areEnforced, let system = lab.system as? any SurveyedSystem
        else { return }
        let skipped = "The machines were not restarted after \(record.subject)"
        if let reason = rules.skipRestart { return record.draft.note("\(skipped): \(reason)") }
        let secretsReason = lab.secretStore.hasChanged() ? "the files in /safe have changed" : nil
        guard let reason = record.survey?.reasonToRestart ?? secretsReason else {
            return record.draft.note(
                "\(skipped), since only the data of their servers and volumes has changed.")
        }
        lab.say(
            "restarting the machines, to check that \(record.subject) survives a boot",
            seen: record.shown(reason)
        )
        do {
            try await restartAndCheck(system, in: lab, &record)
        } catch let error where !Task.isCancelled && !alreadyNamesBoot(error) {
            // The reason must say that the problem appeared only after the boot.
            throw Objection(error, cause: .health).afterBoot(in: record)
        }
    }

    /// Whether the error is an objection that already has the restart as its cause.
    private func alreadyNamesBoot(_ error: any Error) -> Bool { (error as? Objection)?.cause == cause }

    /// Restarts the machines, and repeats the checks of the lab's health, the fault, the writes and the survey.
    private func restartAndCheck(_ system: any SurveyedSystem, in lab: CaseLab, _ record: inout CaseRecord)
        async throws
    {
        try await requireSuccess(in: lab, record) {
            do { record.rebooted = try await system.restart() } catch let error as FailedBoot {
                record.change?.failedAtBoot = error.names
                throw error
            }
            _ = try await settling?.expectation?()
        }
        try await settling?.awaitEndOfFault(in: lab, &record)
        try await lab.run([ReadBack(occasion: .booted)], filling: &record)
        try await requireSuccess(in: lab, record) { try await LedgerClients.write(to: system) }
        try await Survey(settling: timeout).run(in: lab, &record)
    }

    /// Runs work that must succeed after the boot; an error in it fails the case, instead of making it unproven.
    private func requireSuccess(in lab: CaseLab, _ record: CaseRecord, _ body: () async throws -> Void)
        async throws
    {
        let began = lab.now
        do { try await body() } catch let error where isBlamedOnBoot(error) {
            // In `drillctl apply`, add details about the broken services. If a systemd unit has failed, `error` has them.
            let isAppliedChange = record.change != nil
            let hasUnitFailed = (error as? FailedBoot)?.isTimeout == false
            if isAppliedChange, !hasUnitFailed {
                let failure = await lab.failure(error, isOfAStep: false, since: began, in: record)
                throw Objection.failed(.health, Explanation(failure.facts), after: failure.wait)
            }
            let expiredWait = error.isExpiredWait ? lab.wait(since: began) : nil
            throw Objection.failed(.health, "\(error)", after: expiredWait)
        }
    }

    /// Whether the reboot is to blame for an error; false for an interruption, or for an error of this program.
    private func isBlamedOnBoot(_ error: any Error) -> Bool {
        let isOfThisProgram = error is DrillEnding || error is BoundaryError || error is EvidenceError
        return !Task.isCancelled && !isOfThisProgram
    }
}
