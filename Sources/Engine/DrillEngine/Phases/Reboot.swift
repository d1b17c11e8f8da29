import Basics
import Boundary
package import DrillLab
import DrillManifest
package import Evidence
package import Judges
import Provisioning

/// Reboots the machines and checks the lab again, unless a recovery has altered nothing but data.
package struct Reboot: Phase {
    package let cause = Verdict.Cause.restart
    /// How long the lab's services may take to start after the boot.
    package let timeout: Duration
    /// The checks after the recovery, which are repeated after the reboot; nil in `drillctl apply`.
    var settling: Settle?

    package init(timeout: Duration) { self.timeout = timeout }

    init(timeout: Duration, settling: Settle) {
        self.timeout = timeout
        self.settling = settling
    }

    package func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules else { return }
        let system = lab.system
        let skipped = "The machines were not restarted after \(record.subject)"
        if let reason = rules.skipRestart { return record.draft.note("\(skipped): \(reason)") }
        let isBootAffected = BootReads(of: system.sandbox).mayInclude(lab.secretStore.changedPaths())
        let secretsReason = isBootAffected ? "the files in /safe have changed" : nil
        let changeReason = record.change == nil ? nil : "a program may still use what it has opened before"
        guard let reason = record.survey?.reasonToRestart ?? secretsReason ?? changeReason else {
            return record.draft.note(
                "\(skipped), since only the data of their servers and volumes has changed.")
        }
        lab.say(
            "restarting the machines, to check that \(record.subject) survives a boot",
            seen: record.shown(reason)
        )
        let began = lab.now
        try await check(system, in: lab, &record) { record in
            record.rebooted = try await system.restart()
            record.change?.lastRestart = began...lab.now
        }
        // The survey has waited for the services that start late.
        try await namingBoot(in: &record) { try await lab.recordServices(afterBootAt: began, in: &$0) }
    }

    /// Starts the lab again with `restart`, and repeats the checks of its health, the fault, the writes and the survey.
    ///
    /// - Parameter checksWrites: False if a later call checks them.
    package func check(
        _ system: any RunningLab, checksWrites: Bool = true, in lab: CaseContext, _ record: inout CaseRecord,
        after restart: (inout CaseRecord) async throws -> Void
    ) async throws {
        try await namingBoot(in: &record) { record in
            try await failCaseOnError(in: lab, record) {
                do { try await restart(&record) } catch let error as FailedBoot {
                    record.change?.failedAtBoot = error.names
                    throw error
                }
                _ = try await settling?.expectation?()
            }
            try await settling?.awaitEndOfFault(in: lab, &record)
            if checksWrites {
                try await lab.run([ReadBack(occasion: .booted)], filling: &record)
                try await failCaseOnError(in: lab, record) { try await LedgerClients.write(to: system) }
            }
            try await Survey(settling: timeout).run(in: lab, &record)
        }
    }

    /// Watches the pods that a restart has started, until each has run for 30 s.
    package func watchPods(since moment: Double, in lab: CaseContext, _ record: inout CaseRecord) async throws
    {
        let watch = WatchCrashes(watchesNew: true, scope: .pods).makeWatch(since: moment, in: lab, record)
        try await namingBoot(in: &record) { record in
            try await failCaseOnError(in: lab, record) {
                let outcome = try await watch.run()
                let dead = (outcome.dying + outcome.down).map(\.withLastDeath)
                guard dead.isEmpty else { throw NotYet("these have died: \(dead.joined(separator: ", "))") }
                if outcome.didWait { _ = try await lab.system.becomesHealthy(within: timeout) }
            }
        }
    }

    private func namingBoot(in record: inout CaseRecord, _ body: (inout CaseRecord) async throws -> Void)
        async throws
    {
        do {
            try await body(&record)
        } catch let error where !Task.isCancelled && !alreadyNamesBoot(error) {
            // The verdict must say that the problem appeared only after the reboot.
            throw Objection(error, cause: .health).afterBoot(in: record)
        }
    }

    private func alreadyNamesBoot(_ error: any Error) -> Bool { (error as? Objection)?.cause == cause }

    private func failCaseOnError(in lab: CaseContext, _ record: CaseRecord, _ body: () async throws -> Void)
        async throws
    {
        let began = lab.now
        do { try await body() } catch let error where isBlamedOnBoot(error) {
            // A `FailedBoot` is either a timeout, or names the systemd units that have failed.
            let namesFailedUnits = (error as? FailedBoot)?.isTimeout == false
            let isAppliedChange = record.change != nil
            if isAppliedChange, !namesFailedUnits {
                // The error may not say which services the change has broken, so look them up for the reason.
                // If none has died, a failed step of `afterBoot` broke first, and the pods only wait for that step.
                let broken = await lab.brokenServices(since: began, ignoring: record.crashes.restless)
                let isOfAStep = error is DrillError && !broken.contains(where: \.hasDied)
                let diagnosis = await lab.failure(error, isOfAStep: isOfAStep, since: began, in: record)
                throw Objection.failed(.health, Explanation(diagnosis.facts), after: diagnosis.wait)
            }
            let expiredWait = error.isExpiredWait ? lab.wait(since: began) : nil
            throw Objection.failed(.health, "\(error)", after: expiredWait)
        }
    }

    private func isBlamedOnBoot(_ error: any Error) -> Bool {
        let isOfThisProgram = error is DrillEnding || error is BoundaryError || error is EvidenceError
        return !Task.isCancelled && !isOfThisProgram
    }
}
