import Boundary
import Evidence
import Judges

/// Restarts the machines, and checks everything again, unless only data has changed.
struct Reboot: Phase {
    let cause = Verdict.Cause.restart
    /// How long its services may take to start.
    let timeout: Duration
    /// The checks that followed the recovery, which are repeated after the boot; nil after a change.
    var settling: Settle?

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, rules.areEnforced, let system = lab.system as? any SurveyedSystem
        else { return }
        let skipped = "The machines were not restarted after \(record.subject)"
        if let reason = rules.skipRestart { return record.draft.note("\(skipped): \(reason)") }
        let secrets = lab.secretStore.hasChanged() ? "the files in /safe have changed" : nil
        guard let reason = record.survey?.reasonToRestart ?? secrets else {
            return record.draft.note(
                "\(skipped), since only the data of their servers and volumes has changed.")
        }
        lab.say(
            "restarting the machines, to check that \(record.subject) survives a boot",
            seen: record.shown(reason)
        )
        do {
            try await demanding(of: lab, record) {
                do { record.rebooted = try await system.restart() } catch let error as FailedBoot {
                    record.change?.failedAtBoot = error.names
                    throw error
                }
                _ = try await settling?.expectation?()
            }
            try await settling?.awaitEndOfFault(in: lab, &record)
            try await lab.run([ReadBack(occasion: .booted)], filling: &record)
            try await demanding(of: lab, record) { try await LedgerClients.write(to: system) }
            try await Survey(settling: timeout).run(in: lab, &record)
        } catch let error where !Task.isCancelled && (error as? Objection)?.cause != cause {
            throw Objection(error, cause: .health).afterBoot(in: record)
        }
    }

    /// Runs work that must succeed after the boot; an error in it fails the case, instead of making it unproven.
    private func demanding(of lab: CaseLab, _ record: CaseRecord, _ body: () async throws -> Void)
        async throws
    {
        let began = lab.now
        do { try await body() } catch let error
            where
            !(Task.isCancelled || error is DrillEnding || error is BoundaryError || error is EvidenceError)
        {
            // A `FailedBoot` that is not a timeout already contains the errors of the failed units.
            guard record.change != nil, (error as? FailedBoot)?.isTimeout != false else {
                throw Objection.failed(
                    .health, "\(error)", after: error.isExpiredWait ? lab.wait(since: began) : nil)
            }
            let failure = await lab.failure(error, isOfAStep: false, since: began, in: record)
            throw Objection.failed(.health, Explanation(failure.facts), after: failure.wait)
        }
    }
}
