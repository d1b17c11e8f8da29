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

    var concernsOfTimes: [Concern] {
        let rareBackupLabels = rareBackups.map(\.subject)
        var concerns: [Concern] = []
        for job in before.jobs where !rareBackupLabels.contains(job.label(as: "schedule of job")) {
            guard let pause = pauseBetweenRuns(of: job), pause.now > pause.was else { continue }
            concerns.append(job.concern("The job \(job.fullName) runs less often: \(pause.words)."))
        }
        for job in after.jobs {
            if let why = job.unreadSchedule {
                concerns.append(job.concern("It is not known when the job \(job.fullName) runs: \(why)."))
            }
        }
        guard rareBackupLabels.isEmpty, let limit = after.backupEvery else { return concerns }
        for part in after.parts {
            guard let pause = part.longestPause, pause > limit else { continue }
            concerns.append(
                part.concern(
                    "`\(part.label)` waits up to \(pause.asPause) for a backup, but `backupEvery` is \(limit.asPause)."
                )
            )
        }
        return concerns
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

extension Double {
    /// These seconds as the length of a pause, such as `24 h` or `7 days`.
    fileprivate var asPause: String {
        let day = 86_400.0
        let isWholeDays = self > day && truncatingRemainder(dividingBy: day) == 0
        if isWholeDays || self > 10 * day { return "\(Int(self / day)) days" }
        // Leave out a last unit that is zero, so that `24 h 00 min` becomes `24 h`.
        return asTime.replacing(/\s00 \w+$/, with: "")
    }
}
