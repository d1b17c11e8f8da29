import Basics
import Evidence
import Surveys

/// Decides whether the scheduled jobs still work, still save the same data, and still run often enough.
enum JobsCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        guard let backups = judged.summary?.backups ?? backups(afterRecovery: judged) else {
            return CheckResult()
        }
        let allowed = declarationsForJobs(in: judged)
        let gaps = backups.gaps.filter { allowed.matching($0.entry).isEmpty }
        let unreadSchedules = backups.unreadSchedules.filter { allowed.matching($0.entry).isEmpty }
        var objections = losses(in: judged, by: backups, filling: &verdict)
        if let failure = objection(toGaps: gaps, isChange: judged.isChange) { objections.append(failure) }
        objections += unreadSchedules.map(objection(toUnreadSchedule:))
        // For a change, ChangeSummary reports these warnings.
        if !judged.isChange {
            for warning in backups.warningsOnTimes + backups.warningsOnCleanUpJobs { verdict.warn(warning) }
        }
        let allGaps = backups.gaps + backups.unreadSchedules
        return CheckResult(
            name: judged.isChange ? "backups" : "scheduled jobs after the recovery",
            objections: objections, success: backups.success,
            usedDeclarations: allGaps.flatMap { allowed.matching($0.entry) }, isEnforced: judged.isEnforced)
    }

    /// Returns the entries of `mayDiffer` that can allow a problem with a job.
    ///
    /// In a drill, an entry must name a job or a backup, because a broad entry such as `db: *` is meant for data.
    private static func declarationsForJobs(in judged: JudgedCase) -> Declarations {
        let entries = judged.record.rules?.mayDiffer ?? []
        if judged.isChange { return Declarations(patterns: entries) }
        return Declarations(patterns: entries.filter { $0.contains(/^backup of |: (schedule of )?job\b/) })
    }

    /// Returns one failure that lists all backups and jobs that work worse than before; nil if there are none.
    private static func objection(toGaps gaps: [BackupCheck.Gap], isChange: Bool) -> Objection? {
        guard let headline = gaps.first?.kind.rawValue else { return nil }
        let facts = [headline] + gaps.map { "\($0.what): \($0.words)" }
        let next = isChange ? nil : "Have the section give its changes to this job too."
        return .failed(.backup, Explanation(facts, next: next), withoutOutput: Explanation([headline]))
    }

    private static func objection(toUnreadSchedule gap: BackupCheck.Gap) -> Objection {
        .unproven(
            .backup, "it is not known whether a backup still runs in time; \(gap.what): \(gap.words)",
            next: "If you have checked its times yourself, declare `\(gap.entry)`.")
    }

    /// Reports the data that the scheduled jobs have destroyed, unless a survey after the jobs reports it.
    ///
    /// There is no such survey in a drill, or if the reboot after a change has failed. Without it, no quiet run shows
    /// what a job normally deletes every night. So only a new or edited job fails the case, and an unchanged job causes
    /// a warning.
    private static func losses(in judged: JudgedCase, by backups: BackupCheck, filling verdict: inout Verdict)
        -> [Objection]
    {
        guard let survey = judged.record.survey else { return [] }
        let hasSurveyAfterJobs = judged.isChange && survey.readings.count >= 2
        guard !hasSurveyAfterJobs else { return [] }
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
                let list = facts.joined(separator: "; ")
                verdict.warn("After the job \(name), data is gone, as it may be each night: \(list).")
            }
        }
        return objections
    }

    /// Compares the jobs before the fault with the jobs after the recovery.
    ///
    /// Returns nil if the jobs have not run, or if the recovery did not bring back the data that they should save.
    private static func backups(afterRecovery judged: JudgedCase) -> BackupCheck? {
        guard !judged.hasDifferences, let survey = judged.record.survey else { return nil }
        guard let before = survey.savedBefore, let after = survey.savedAfter else { return nil }
        guard let lastSurvey = survey.readings.last?.after else { return nil }
        var origins = Origins()
        origins.backups = before.copies.merging(after.copies) { old, new in old.union(new) }
        let churn = survey.churn(for: lastSurvey, at: 0)
        let kept = KeptData(from: survey.before, to: lastSurvey, origins: origins, churn: churn)
        let data = DataItems(in: lastSurvey, origins: origins)
        return BackupCheck(before: before, after: after, kept: kept, data: data, copies: survey.before.copies)
    }
}

extension JudgedCase {
    /// The names of the jobs that probably caused the differences in the last survey of a change.
    ///
    /// A job is blamed if one of these differences was first seen just after that job had run.
    var destructiveJobs: [String] {
        let differences = surveys.dropFirst().flatMap(\.counted.differences)
        let itemIDs = Set(differences.map(\.item.id))
        let descriptions = Set(differences.map(\.words))
        // It is not enough that the same item differed after a job. A row may have changed by itself while the job ran,
        // and the reboot may then have lost other rows of that table. So the item must have differed in the same way as it
        // does now, or must have lost data during the job.
        let lastingDamage = (record.survey?.jobDamage ?? []).filter { damage in
            descriptions.contains(damage.words) || (damage.isLoss && itemIDs.contains(damage.item))
        }
        let blamedIDs = lastingDamage.flatMap { damage in [damage.job] + (damage.otherJobs ?? []) }
        let jobs = record.change?.savedAfter?.jobs ?? []
        return jobs.filter { blamedIDs.contains($0.id) }.map { $0.title ?? $0.name }
    }
}
