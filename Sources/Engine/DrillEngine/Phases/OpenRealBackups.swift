import DrillLab
import Evidence
import Foundation
package import Judges
package import Surveys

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
        lab.compare(restored, with: own, targets: record.rules?.targets, in: &record)
    }
}

extension CaseContext {
    /// Records what a real backup lacks, compared with the lab's own data and with the last restore.
    package func compare(
        _ restored: LabSurvey, with own: LabSurvey, targets: Targets?, in record: inout CaseRecord
    ) {
        let counts = BackupGap.counts(in: restored, namedIn: own, targets: targets)
        let store = EvidenceStore(root: draft.run.folder.deletingLastPathComponent())
        let gaps = BackupGap.all(from: own, to: restored, targets: targets)
        let shrunk = BackupGap.shrunk(in: restored, to: counts, from: store.lastCounts(of: record.draft))
        record.gapsOfRealBackup = gaps + shrunk.filter { !gaps.map(\.label).contains($0.label) }
        if record.draft.backups?.isEmpty == false { record.draft.backups?[0].counts = counts }
    }
}

extension EvidenceStore {
    /// The counts of a case's last restore that has passed, so that a second try cannot make a small dump the standard.
    func lastCounts(of own: Verdict) -> [String: Int] {
        for run in ((try? runs()) ?? []).reversed() {
            let passed = (try? verdicts(run: run).verdicts)?.last {
                ($0.sandbox.profile, $0.drill, $0.case, $0.result) == (
                    own.sandbox.profile, own.drill, own.case, .passed
                )
            }
            if let counts = passed?.backups?.first?.counts { return counts }
        }
        return [:]
    }
}
