import Basics
import Evidence
import Surveys

/// A backup must start as often as the manifest's `backupEvery` says, or as often as it did before.
extension JobComparison {
    /// One problem for each backup job that now runs less often than before, and less often than `backupEvery` demands.
    var rareBackups: [JobGap] {
        before.jobs.filter(isBackup).compactMap { job in
            let allowedPause = after.backupEvery ?? 0
            let tooLong = pauses(of: job).first { pause in pause.now > max(pause.was, allowedPause) }
            guard let pause = tooLong else { return nil }
            let limit = after.backupEvery.map { seconds in "; `backupEvery` is \(seconds.asPause)" } ?? ""
            return JobGap(
                kind: .rareBackup, subject: job.label(as: "schedule of job"), problem: pause.words + limit)
        }
    }

    /// One problem for each changed schedule of a backup job, if the old or the new schedule cannot be understood.
    var unreadSchedules: [JobGap] {
        before.jobs.filter(isBackup).compactMap { old in
            guard let new = successor(of: old), new.unreadSchedule != old.unreadSchedule,
                let why = new.unreadSchedule ?? old.unreadSchedule
            else { return nil }
            return JobGap(kind: .unreadSchedule, subject: old.label(as: "schedule of job"), problem: why)
        }
    }

    /// The other jobs that run less often, and the new schedules that cannot be read.
    var findingsOfTimes: [PlainFinding] {
        let reported = (rareBackups + unreadSchedules).map(\.subject)
        let rarer = before.jobs.compactMap { job -> PlainFinding? in
            guard let pause = pauseBetweenRuns(of: job), pause.now > pause.was else { return nil }
            return PlainFinding(
                .effect(.changed), .backup, job.label(as: "schedule of job"), "is rarer: \(pause.words)")
        }
        let unread = after.jobs.compactMap { job -> PlainFinding? in
            guard let why = job.unreadSchedule else { return nil }
            return PlainFinding(
                predecessor(of: job)?.unreadSchedule == why
                    ? .ofBase : .doubt(check: "Check its times yourself"), .backup,
                job.label(as: "schedule of job"), "is not known: \(why)")
        }
        return (rarer + unread).filter { !reported.contains($0.subject) }
    }

    /// For some data, the lab cannot see which job reads it, so any job that writes a copy may be its backup.
    private func isBackup(_ job: SavedData.Job) -> Bool {
        before.parts.contains { part in
            let maySaveUnseen = job.leavesCopy && !part.isWatched
            return part.jobs.contains(job.id) || part.likelyJob == job.id || maySaveUnseen
        }
    }

    /// Returns the old and the new time between backups, for each database or folder that this job saves.
    ///
    /// The list is empty if the job runs at least as often as before.
    private func pauses(of job: SavedData.Job) -> [Pause] {
        // If the job fails or is gone, other jobs may still save its data.
        guard let pauseOfJob = pauseBetweenRuns(of: job) else { return pausesOfData(savedBy: job) }
        let runsLessOften = pauseOfJob.now > pauseOfJob.was
        guard runsLessOften else { return [] }
        let pauses = pausesOfData(savedBy: job)
        return pauses.isEmpty ? [pauseOfJob] : pauses
    }

    /// Returns the longest time between two backups, for each database or folder that this job saves.
    ///
    /// All jobs that save the data count. For example, if a weekly job and a daily job both save a database, the time
    /// is one day.
    private func pausesOfData(savedBy job: SavedData.Job) -> [Pause] {
        let savedParts = before.parts.filter { $0.savers?.contains(job.id) == true }
        return savedParts.compactMap { old in
            let new = after.parts.first { part in part.label == old.label }
            return Pause(was: old.longestPause, now: new?.longestPause)
        }
    }

    /// Returns the longest time between two runs of a job, under its old schedule and under its new one.
    ///
    /// The result is nil if the job fails or is gone, or if either time is unknown.
    private func pauseBetweenRuns(of job: SavedData.Job) -> Pause? {
        guard job.failure == nil, let new = successor(of: job), new.failure == nil else { return nil }
        return Pause(was: job.longestPause, now: new.longestPause)
    }
}

/// The longest time between two runs or backups, in seconds, before and now.
private struct Pause {
    let was: Double
    let now: Double

    init?(was: Double?, now: Double?) {
        guard let was, let now else { return nil }
        self.was = was
        self.now = now
    }

    var words: String { "up to \(now.asPause) pass between two runs, instead of \(was.asPause)" }
}
