import Boundary
import Evidence
import Judges
import Machines
import Surveys

/// What follows a recovery, outside its time: the lab must be as it was, be backed up again, and survive a boot.
extension CaseRun {
    func checkAfterwards() async throws {
        guard let rules, let system = system as? any SurveyedSystem else { return }
        guard rules.areEnforced else {
            do { _ = try await differences(in: system, by: rules) } catch  where !Task.isCancelled {
                verdict.note("The lab could not be surveyed: \(error).")
            }
            return
        }
        let different = try await differences(in: system, by: rules)
        let backupError = try await backUpAgain()
        guard different == nil, backupError == nil else {
            let broken = "the backup no longer works"
            (stage, course.phase) = (different ?? broken, different == nil ? .backup : .survey)
            throw DrillEnding.failed(
                [backupError.map { "\(broken): \($0)" }, different].compactMap(\.self).joined(separator: "; ")
            )
        }
        try await restartIfNeeded(system, by: rules)
        noteUnusedDeclarations(of: rules)
    }

    private func restartIfNeeded(_ system: any SurveyedSystem, by rules: RecoveryRules) async throws {
        if let reason = rules.skipRestart {
            return noteOwnWords("The machines were not restarted after the recovery: \(reason)")
        }
        guard
            let reason = reasonToRestart
                ?? (secretStore.hasChanged() ? "the files in /safe have changed" : nil)
        else {
            return noteOwnWords(
                "The machines were not restarted after the recovery, since only the data of their servers and volumes has changed."
            )
        }
        say("restarting the machines, to check that the recovery survives a boot, since \(shown(reason))")
        history.isBackedUpAgain = true
        try await restart(system, by: rules)
    }

    /// Takes the case's backup once more; returns its error, if it has one.
    func backUpAgain() async throws -> String? {
        guard let backup else { return nil }
        say("taking the backup again")
        let began = now
        do {
            try await backup.of.take()
            record("backup after the recovery", holds: true, seen: "it succeeded")
            return nil
        } catch {
            try Task.checkCancellation()
            if error.isExpiredWait, verdict.survey?.differences.isEmpty != false {
                host.noteExpiredWait(since: began)
            }
            record("backup after the recovery", holds: false, seen: shown("\(error)"))
            return "\(error)"
        }
    }

    private func restart(_ system: any SurveyedSystem, by rules: RecoveryRules) async throws {
        let (name, complaint) = ("restart after the recovery", "the recovery does not survive a boot")
        let began = now
        defer { (stage, course.phase) = (complaint, .restart) }
        do {
            let machines = try await system.restart()
            _ = try await expectation?()
            try await awaitEndOfFault()
            try await checkLedgerAgain()
            try await LedgerClients.write(to: system)
            if let words = try await differences(in: system, by: rules) { throw DrillEnding.failed(words) }
            record(
                name, holds: true,
                seen: "all checks still pass after a reboot of \(machines.joined(separator: ", "))"
            )
        } catch DrillEnding.unproven(let reason) {
            throw DrillEnding.unproven("after a boot, \(reason)")
        } catch let error where !(Task.isCancelled || error is BoundaryError || error is EvidenceError) {
            if error.isExpiredWait { host.noteExpiredWait(since: began) }
            record(name, holds: false, seen: shown("\(error)"))
            throw DrillEnding.failed("\(complaint): \(error)")
        }
    }

    func record(_ name: String, holds: Bool, seen: String) {
        verdict.checks = (verdict.checks ?? []) + [.init(name: name, holds: holds, seen: seen)]
    }
}
