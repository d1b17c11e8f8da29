import Basics
import Evidence
import Findings
import Surveys

/// Checks that the scheduled jobs still work, still save the same data, and still run often enough.
struct JobsCheck: Check {
    private let judged: JudgedCase
    private let jobs: JobComparison

    init?(_ judged: JudgedCase) {
        guard let jobs = judged.summary?.backups ?? Self.compareJobs(afterRecovery: judged) else {
            return nil
        }
        self.judged = judged
        self.jobs = jobs
    }

    var name: String? { judged.isChange ? "backups" : "scheduled jobs after the recovery" }
    var success: String? { jobs.success }

    var findings: [any CaseFinding] {
        let gaps = (jobs.gaps + jobs.unreadSchedules).map { found in
            var gap = found
            gap.isOfDrill = !judged.isChange
            return gap
        }
        return losses + gaps + jobs.cleanUps + jobs.findingsOfTimes
            + (judged.isChange ? jobs.changesOfJobs : [])
    }

    private var losses: [LossByJob] {
        // A change is normally surveyed again after the jobs have run, and that survey reports these losses.
        guard let survey = judged.record.survey, !judged.isChange || survey.readings.count < 2 else {
            return []
        }
        let all = (survey.jobDamage ?? []).filter { $0.isLoss && jobs.kept.data.ids.contains($0.item) }
        return jobs.after.jobs.compactMap { job in
            let damage = all.filter { $0.job == job.id }
            guard !damage.isEmpty else { return nil }
            return LossByJob(
                subject: job.fullName, damage: damage, isInBase: !jobs.isNew(job) && !job.readsChangedFile)
        }
    }

    /// Returns nil if the jobs have not run.
    private static func compareJobs(afterRecovery judged: JudgedCase) -> JobComparison? {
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
        return JobComparison(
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

/// Data that was gone after a job had run.
private struct LossByJob: CaseFinding {
    let subject: String
    let damage: [JobDamage]
    /// An unchanged job may delete such data every night on purpose.
    let isInBase: Bool

    let aspect = Verdict.Cause.backup
    private var facts: [String] { damage.prefix(3).map(\.words) }
    var words: Explanation {
        Explanation(["after the job \(subject), data is lost"] + facts, next: "Correct this job.")
    }

    var note: String? {
        "After the job \(subject), data is gone, as it may be each night: \(facts.joined(separator: "; "))."
    }

    static func wording(of losses: [Self], in judged: JudgedCase) -> Wording {
        Wording(explanation: losses[0].words, withoutOutput: "a job destroys data")
    }
}

/// A backup or a job that works worse than before.
struct JobGap: CaseFinding {
    /// The sort of problem, with the most serious first.
    enum Kind: String {
        case endedBackup = "a backup no longer works"
        case rareBackup = "a backup runs too seldom"
        case brokenJob = "a job no longer works"
        case unreadSchedule = "it is not known whether a backup still runs in time"
    }

    var kind = Kind.endedBackup
    /// The label of the data or of the job.
    let subject: String
    let problem: String
    var isOfDrill = false

    let aspect = Verdict.Cause.backup
    var isCertain: Bool { kind != .unreadSchedule }

    /// The entry that allows it, such as `backup of shop`; `shop` alone would only allow the data there to differ.
    var entry: String { kind == .endedBackup ? "backup of \(subject)" : subject }

    /// In a drill, an entry must name a job or a backup, because a broad entry such as `db: *` is meant for data.
    func entries(among declared: Declarations) -> [String] {
        declared.matching(entry).filter { !isOfDrill || $0.contains(/^backup of |: (schedule of )?job\b/) }
    }

    var words: Explanation { "\(subject): \(problem)" }
    var detail: String? { isCertain ? problem : nil }
    var listedAs: Verdict.ChangeReport.Effect.Kind? { .lost }

    static func wording(of gaps: [Self], in judged: JudgedCase) -> Wording {
        let headline = gaps[0].kind.rawValue
        guard gaps[0].isCertain else {
            let next = "If you have checked its times yourself, declare `\(gaps[0].entry)`."
            return Wording(explanation: Explanation(["\(headline); \(gaps[0].words.sentence)"], next: next))
        }
        let next = judged.isChange ? nil : "Have the section give its changes to this job too."
        return Wording(
            explanation: Explanation([headline], next: next) + Wording(of: gaps).explanation,
            withoutOutput: Explanation([headline]))
    }
}
