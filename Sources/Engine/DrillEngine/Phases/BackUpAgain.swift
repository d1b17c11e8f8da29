import DrillLab
import DrillManifest
import Evidence
import Judges

/// Checks that the recovered lab can be backed up.
struct BackUpAgain: Phase {
    let cause = Verdict.Cause.backup
    let backup: Scenario.Backup?

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let backup else { return }
        lab.say("taking the backup again")
        let began = lab.now
        let name = "backup after the recovery"
        do { try await backup.take() } catch {
            try Task.checkCancellation()
            record.draft.add(.init(name: name, holds: false, seen: record.shown("\(error)")))
            let expiredWait = error.isExpiredWait ? lab.wait(since: began) : nil
            throw Objection.failed(cause, "the backup no longer works: \(error)", after: expiredWait)
        }
        record.draft.add(.init(name: name, holds: true, seen: "it succeeded"))
    }
}
