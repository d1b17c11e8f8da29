import DrillLab
import Evidence
import Judges
import Surveys

/// Finds the backups from production that the case restores, and names them in the verdict.
struct OpenRealBackups: Phase {
    let cause = Verdict.Cause.start
    let scenario: Scenario

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let open = scenario.realBackups else { return }
        guard !record.section.isByHand else {
            throw Objection.unproven(
                cause,
                "a case that reads real backups cannot be recovered by hand, since its lab must be deleted",
                next: "drillctl run"
            )
        }
        let backups: RealBackups
        do { backups = try await open() } catch let error as UnusableBackup {
            throw Objection.failed(cause, Explanation([error.description]))
        }
        record.draft.backups = backups.files
        record.withholdsOutput = true
        if backups.keepsOutput { try lab.backupOutput.begin() }
        for backup in backups.files {
            let words =
                "\(backup.file), \(backup.ageSeconds.asTime) old, \(backup.bytes) bytes, SHA-256 \(backup.sha256)"
            record.draft.note("The real backup is \(words).")
            lab.say("the real backup is \(words)")
        }
    }
}

/// Compares what a real backup has brought back with the tables and folders that the lab had.
struct CountRestoredData: Phase {
    let cause = Verdict.Cause.survey

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let own = record.dataBeforeRealBackup else { return }
        lab.say("counting what the real backup has brought back")
        let restored = try await lab.system.settledSurvey(after: own)
        record.gapsOfRealBackup = BackupGap.all(from: own, to: restored, targets: record.rules?.targets)
    }
}
