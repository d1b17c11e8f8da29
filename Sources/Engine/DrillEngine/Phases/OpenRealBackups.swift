package import Evidence
import Judges

/// The backup files from production that a case restores.
package struct RealBackups: Sendable {
    /// The name of the `git config` setting with which a user asks to see the lab's output.
    package static let outputSetting = CaseRecord.outputSetting

    let files: [Verdict.Backup]
    /// Whether the user has asked to see the lab's output and logs, although they may contain data from production.
    let keepsOutput: Bool

    package init(files: [Verdict.Backup], keepsOutput: Bool) {
        self.files = files
        self.keepsOutput = keepsOutput
    }
}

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
        let backups = try await open()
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
