import Basics
import Evidence
import Surveys

/// Decides whether the scheduled jobs still work, save all that they have saved, and do so in time.
enum JobsCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        guard let backups = judged.summary?.backups ?? backups(afterRecovery: judged) else {
            return CheckResult()
        }
        // A case's entry such as `db: *` is meant for data.
        let entries = (judged.record.rules?.mayDiffer ?? []).filter { entry in
            judged.isChange || entry.contains(/^backup of |: (schedule of )?job\b/)
        }
        let allowed = Declarations(patterns: entries)
        let gaps = backups.gaps.filter { allowed.matching($0.entry).isEmpty }
        let unread = backups.unreadSchedules.filter { allowed.matching($0.entry).isEmpty }
        var objections = losses(in: judged, by: backups, filling: &verdict)
        if let first = gaps.first {
            let next = "Have the section give its changes to this job too."
            let facts = [first.kind.rawValue] + gaps.map { "\($0.what): \($0.words)" }
            objections.append(
                .failed(
                    .backup, Explanation(facts, next: judged.isChange ? nil : next),
                    withoutOutput: Explanation([first.kind.rawValue])))
        }
        objections += unread.map { gap in
            .unproven(
                .backup, "it is not known whether a backup still runs in time; \(gap.what): \(gap.words)",
                next: "If you have checked its times yourself, declare `\(gap.entry)`.")
        }
        if !judged.isChange {
            for warning in backups.warningsOnTimes + backups.possibleCleaners { verdict.warn(warning) }
        }
        return CheckResult(
            name: judged.isChange ? "backups" : "scheduled jobs after the recovery",
            objections: objections, success: backups.success,
            usedDeclarations: (backups.gaps + backups.unreadSchedules).flatMap { allowed.matching($0.entry) },
            isEnforced: judged.isEnforced)
    }

    /// Reports data that jobs destroyed, if no survey follows the jobs: after a recovery, or after a failed reboot.
    ///
    /// No quiet run then shows what an unchanged job deletes every night. So such a job only causes a warning.
    private static func losses(in judged: JudgedCase, by backups: BackupCheck, filling verdict: inout Verdict)
        -> [Objection]
    {
        guard let survey = judged.record.survey, !judged.isChange || survey.readings.count < 2 else {
            return []
        }
        let losses = (survey.jobDamage ?? []).filter { $0.isLoss && backups.kept.data.ids.contains($0.item) }
        var objections: [Objection] = []
        for job in backups.after.jobs {
            let facts = losses.filter { $0.job == job.id }.prefix(3).map(\.words)
            guard !facts.isEmpty else { continue }
            let name = job.title ?? job.name
            if backups.isNew(job) || job.readsChangedFile {
                let explanation = Explanation(
                    ["after the job \(name), data is lost"] + facts, next: "Correct this job.")
                objections.append(.failed(.backup, explanation, withoutOutput: "a job destroys data"))
            } else {
                verdict.warn(
                    "After the job \(name), data is gone, as it may be each night: \(facts.joined(separator: "; "))."
                )
            }
        }
        return objections
    }

    /// Nil unless the jobs have run, and the recovery has brought back the data that they should save.
    private static func backups(afterRecovery judged: JudgedCase) -> BackupCheck? {
        guard !judged.hasDifferences, let survey = judged.record.survey, let before = survey.savedBefore,
            let after = survey.savedAfter, let last = survey.readings.last?.after
        else { return nil }
        var origins = Origins()
        origins.backups = before.copies.merging(after.copies) { $0.union($1) }
        let kept = KeptData(
            from: survey.before, to: last, origins: origins, churn: survey.churn(for: last, at: 0))
        return BackupCheck(
            before: before, after: after, kept: kept, data: DataItems(in: last, origins: origins),
            copies: survey.before.copies)
    }
}

extension JudgedCase {
    /// The jobs after which the differences of a change's last survey were first seen.
    var destructiveJobs: [String] {
        let differences = surveys.dropFirst().flatMap(\.found.differences)
        let items = Set(differences.map(\.item.id))
        let words = Set(differences.map(\.words))
        // A row that has changed by itself meanwhile does not explain what the reboot has lost of the same table.
        let lasting = (record.survey?.jobDamage ?? []).filter { damage in
            words.contains(damage.words) || damage.isLoss && items.contains(damage.item)
        }
        let blamed = lasting.flatMap { damage in [damage.job] + (damage.otherJobs ?? []) }
        let jobs = record.change?.savedAfter?.jobs ?? []
        return jobs.filter { blamed.contains($0.id) }.map { $0.title ?? $0.name }
    }
}
