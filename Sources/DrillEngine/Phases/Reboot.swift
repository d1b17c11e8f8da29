import Boundary
import Evidence
import Judges

/// Reboots the machines and checks the lab again, unless the recovery or the change has altered nothing but data.
struct Reboot: Phase {
    let cause = Verdict.Cause.restart
    /// How long the lab's services may take to start after the boot.
    let timeout: Duration
    /// The phase that checked the recovery, whose checks are repeated after the boot; nil for an applied change.
    var settling: Settle?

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
        } catch let error where !Task.isCancelled && (error as? Objection)?.cause != cause {
            // The reason must say that the problem appeared only after the boot.
            throw Objection(error, cause: .health).afterBoot(in: record)
        }
    }

    /// Runs work that must succeed after the boot; an error in it fails the case, instead of making it unproven.
    private func requireSuccess(in lab: CaseLab, _ record: CaseRecord, _ body: () async throws -> Void)
        async throws
    {
        let began = lab.now
        do { try await body() } catch let error
            where
            !(Task.isCancelled || error is DrillEnding || error is BoundaryError || error is EvidenceError)
        {
            // For an applied change, the errors of the broken services are added below. That is not needed for a
            // `FailedBoot` other than a timeout, because it already contains the errors of the failed units.
            guard record.change != nil, (error as? FailedBoot)?.isTimeout != false else {
                throw Objection.failed(
                    .health, "\(error)", after: error.isExpiredWait ? lab.wait(since: began) : nil)
            }
            let failure = await lab.failure(error, isOfAStep: false, since: began, in: record)
            throw Objection.failed(.health, Explanation(failure.facts), after: failure.wait)
        }
    }
}
