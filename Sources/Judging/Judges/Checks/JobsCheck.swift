import Basics
import Evidence
import Surveys

/// Decides whether the scheduled jobs still work, still save the same data, and still run often enough.
enum JobsCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        let comparisonAfterChange = judged.summary?.backups
        guard let comparison = comparisonAfterChange ?? compareJobs(afterRecovery: judged) else {
            return CheckResult()
        }
        let allowed = mayDifferEntriesForJobs(in: judged)
        var objections = losses(in: judged, by: comparison, filling: &verdict)
        objections += objectionsToProblems(in: comparison, except: allowed, isChange: judged.isChange)
        // For a change, ChangeSummary reports these warnings.
        if !judged.isChange {
            let warnings = comparison.warningsOnTimes + comparison.warningsOnCleanUpJobs
            for warning in warnings { verdict.warn(warning) }
        }
        let problems = comparison.gaps + comparison.unreadSchedules
        let usedEntriesOfMayDiffer: [String] = problems.flatMap { $0.entries(among: allowed) }
        return CheckResult(
            name: judged.isChange ? "backups" : "scheduled jobs after the recovery",
            objections: objections, success: comparison.success,
            usedDeclarations: usedEntriesOfMayDiffer)
    }

    private static func objectionsToProblems(
        in backups: BackupCheck, except allowed: Declarations, isChange: Bool
    ) -> [Objection] {
        let gaps = backups.gaps.filter { $0.entries(among: allowed).isEmpty }
        let unreadSchedules = backups.unreadSchedules.filter { $0.entries(among: allowed).isEmpty }
        let doubts = unreadSchedules.map(objection(toUnreadSchedule:))
        guard let failure = objection(toGaps: gaps, isChange: isChange) else { return doubts }
        return [failure] + doubts
    }

    /// Returns the entries of `mayDiffer` that can allow a problem with a job.
    ///
    /// In a drill, an entry must name a job or a backup, because a broad entry such as `db: *` is meant for data.
    private static func mayDifferEntriesForJobs(in judged: JudgedCase) -> Declarations {
        let entries = judged.record.rules?.mayDiffer ?? []
        if judged.isChange { return Declarations(patterns: entries) }
        // This matches `backup of shop`, `office: job remind` and `office: schedule of job remind`.
        let jobOrBackup = /^backup of |: (schedule of )?job\b/
        return Declarations(patterns: entries.filter { $0.contains(jobOrBackup) })
    }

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

    /// An unchanged job only causes a warning, because it may delete such data every night on purpose.
    private static func losses(in judged: JudgedCase, by backups: BackupCheck, filling verdict: inout Verdict)
        -> [Objection]
    {
        let losses = unreportedLosses(in: judged, ofItems: backups.kept.data.ids)
        var objections: [Objection] = []
        for job in backups.after.jobs {
            let facts = losses.filter { $0.job == job.id }.prefix(3).map(\.words)
            guard !facts.isEmpty else { continue }
            let name = job.title ?? job.name
            let isNewOrEdited = backups.isNew(job) || job.readsChangedFile
            if isNewOrEdited {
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

    /// Returns the losses that the scheduled jobs have caused, unless a survey already reports them.
    private static func unreportedLosses(in judged: JudgedCase, ofItems ids: Set<String>) -> [JobDamage] {
        guard let survey = judged.record.survey else { return [] }
        // A change is normally surveyed again after the jobs have run, and that survey reports these losses.
        let hasSurveyAfterJobs = judged.isChange && survey.readings.count >= 2
        guard !hasSurveyAfterJobs else { return [] }
        return (survey.jobDamage ?? []).filter { $0.isLoss && ids.contains($0.item) }
    }

    /// Returns nil if the jobs have not run.
    private static func compareJobs(afterRecovery judged: JudgedCase) -> BackupCheck? {
        // If the surveys differ, the lab is not fully restored, and the jobs may have less data to save.
        guard !judged.hasDifferences, let survey = judged.record.survey else { return nil }
        guard let savedBefore = survey.savedBefore, let savedAfter = survey.savedAfter else { return nil }
        guard let lastSurvey = survey.readings.last?.after else { return nil }
        let origins = originsOfBackupFiles(writtenIn: savedBefore, and: savedAfter)
        // `at: 0` leaves out any quiet run that was added only for a second survey.
        let changesByItself = survey.churn(for: lastSurvey, at: 0)
        let oldData = KeptData(from: survey.before, to: lastSurvey, origins: origins, churn: changesByItself)
        let currentData = DataItems(in: lastSurvey, origins: origins)
        let databaseReplicas = survey.before.copies
        return BackupCheck(
            before: savedBefore, after: savedAfter, kept: oldData, data: currentData,
            copies: databaseReplicas)
    }

    /// Labels every file written by the jobs as a backup, so that the comparison does not treat it as data.
    private static func originsOfBackupFiles(writtenIn first: SavedData, and second: SavedData) -> Origins {
        var origins = Origins()
        origins.backups = first.copies.merging(second.copies) { old, new in old.union(new) }
        return origins
    }
}

extension JudgedCase {
    /// The names of the jobs that probably caused the differences in the last survey of a change.
    ///
    /// A job is blamed if one of these differences was first seen just after that job had run.
    var destructiveJobs: [String] {
        let differences = surveys.dropFirst().flatMap(\.comparison.differences)
        let itemIDs = Set(differences.map(\.item.id))
        let descriptions = Set(differences.map(\.words))
        // Blame a job only for damage that the last survey still shows. Normally the descriptions must be equal,
        // because a row may also change by itself while a job runs. But if the job has deleted data from an item, any
        // remaining difference in that item is blamed on the job.
        let lastingDamage = (record.survey?.jobDamage ?? []).filter { damage in
            descriptions.contains(damage.words) || (damage.isLoss && itemIDs.contains(damage.item))
        }
        let blamedIDs = lastingDamage.flatMap { damage in [damage.job] + (damage.otherJobs ?? []) }
        let jobs = record.change?.savedAfter?.jobs ?? []
        return jobs.filter { blamedIDs.contains($0.id) }.map { $0.title ?? $0.name }
    }
}
