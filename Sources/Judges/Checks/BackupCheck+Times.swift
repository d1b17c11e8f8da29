import Basics
import Evidence
import Surveys

/// Checks the schedules.
///
/// A backup must start as often as `backupEvery` says, or as often as it did before.
extension BackupCheck {
    /// One gap for each backup job whose pause is now longer than before, and also longer than `backupEvery`.
    var rareBackups: [Gap] {
        before.jobs.filter(isBackup).compactMap { job in
            let allowedPause = after.backupEvery ?? 0
            let tooLong = pauses(of: job).first { pause in pause.now > max(pause.was, allowedPause) }
            guard let pause = tooLong else { return nil }
            let limit = after.backupEvery.map { seconds in "; `backupEvery` is \(seconds.asPause)" } ?? ""
            return Gap(kind: .rareBackup, what: job.label(as: "schedule of job"), words: pause.words + limit)
        }
    }

    /// One gap for each backup job whose schedule has changed, if the old or the new schedule could not be read.
    var unreadSchedules: [Gap] {
        before.jobs.filter(isBackup).compactMap { old in
            guard let new = successor(of: old), new.unreadSchedule != old.unreadSchedule,
                let why = new.unreadSchedule ?? old.unreadSchedule
            else { return nil }
            return Gap(kind: .rareBackup, what: old.label(as: "schedule of job"), words: why)
        }
    }

    /// Warnings about jobs that run less often, schedules that could not be read, and data that is saved too rarely.
    var warningsOnTimes: [String] {
        let failing = rareBackups.map(\.what)
        var found: [String] = []
        for job in before.jobs where !failing.contains(job.label(as: "schedule of job")) {
            guard let pause = ownPause(of: job), pause.now > pause.was else { continue }
            found.append("The job \(job.name) runs less often: \(pause.words).")
        }
        for job in after.jobs {
            if let why = job.unreadSchedule {
                found.append("It is not known when the job \(job.name) runs: \(why).")
            }
        }
        guard failing.isEmpty, let limit = after.backupEvery else { return found }
        for part in after.parts {
            guard let pause = part.longestPause, pause > limit else { continue }
            found.append(
                "`\(part.label)` waits up to \(pause.asPause) for a backup, but `backupEvery` is \(limit.asPause)."
            )
        }
        return found
    }

    /// Whether a job saves data, or may do so.
    ///
    /// For some data, the lab cannot see which job reads it. Any job that writes a copy may be the backup of that data.
    private func isBackup(_ job: SavedData.Job) -> Bool {
        before.parts.contains { part in
            let maySaveUnseen = job.leavesCopy && !part.isWatched
            return part.jobs.contains(job.id) || part.likelyJob == job.id || maySaveUnseen
        }
    }

    /// Returns the longest pause between two backups for each part of the data that a job saves.
    ///
    /// Several jobs may take turns to save the same data, as a full and an incremental backup do. So the pause of
    /// the data counts, and the job's own pause is used only if no such pause is known.
    private func pauses(of job: SavedData.Job) -> [Pause] {
        let own = ownPause(of: job)
        // A job that only starts at another hour, or on another day, runs as often as before.
        if let own, own.now <= own.was { return [] }
        let savedParts = before.parts.filter { $0.savers?.contains(job.id) == true }
        let pausesOfData = savedParts.compactMap { old in
            let new = after.parts.first { part in part.label == old.label }
            return Pause(was: old.longestPause, now: new?.longestPause)
        }
        return pausesOfData.isEmpty ? [own].compactMap(\.self) : pausesOfData
    }

    /// Returns the longest pause between two runs of the job itself; nil if the job fails or is gone.
    private func ownPause(of job: SavedData.Job) -> Pause? {
        guard job.failure == nil, let new = successor(of: job), new.failure == nil else { return nil }
        return Pause(was: job.longestPause, now: new.longestPause)
    }
}

/// The longest time between two runs, in seconds, before and after the change or the recovery.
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
        // Leave out a last unit that is zero.
        return asTime.replacing(/\s00 \w+$/, with: "")
    }
}
