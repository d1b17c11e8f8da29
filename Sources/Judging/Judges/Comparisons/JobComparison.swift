import Basics
import Evidence
import Surveys

/// Compares the scheduled jobs before and after a change or a recovery.
///
/// Each job must still work, and all data that was saved before must still be saved.
struct JobComparison {

    /// The jobs and the data that they saved, before the change or the fault.
    let before: SavedData
    /// The jobs and the data that they save now.
    let after: SavedData
    /// The data that the lab had before, and the places to which it has moved.
    let kept: KeptData
    /// The data after the change.
    let data: DataItems
    /// For the id of each replicated database, the ids of all its copies.
    ///
    /// The database counts as saved if a job saves any of these copies.
    var copies: [String: Set<String>] = [:]

    /// All backups and jobs that work worse than before, with the most serious problems first.
    var gaps: [JobGap] {
        let dataGaps = before.parts.compactMap {
            gap(in: $0) ?? gapOfIncrementalJob(in: $0) ?? weakerCopy(of: $0)
        }
        let labelsWithGaps = dataGaps.map(\.subject)
        let reportedJobs = before.parts.filter { labelsWithGaps.contains($0.label) }.flatMap(\.jobs)
        var failedBackups: [JobGap] = []
        var brokenJobs: [JobGap] = []
        for old in before.jobs where !reportedJobs.contains(old.id) {
            guard let failure = successor(of: old)?.failure else {
                failedBackups += [missingCopy(of: old)].compactMap(\.self)
                continue
            }
            let words = "fails now: \(failure)"
            if mayBeBackup(old) {
                failedBackups.append(JobGap(subject: "job \(old.name)", problem: words))
            } else if old.failure == nil {
                brokenJobs.append(
                    JobGap(kind: .brokenJob, subject: old.label(as: "job"), problem: words))
            }
        }
        return dataGaps + failedBackups + rareBackups + brokenJobs
    }

    /// Whether a job has left a copy, and either has saved some data or may have saved data that cannot be watched.
    private func mayBeBackup(_ job: SavedData.Job) -> Bool {
        job.leavesCopy
            && before.parts.contains { part in
                let mayBeItsData = !part.isWatched && !kept.data.ids.isDisjoint(with: part.unsaved)
                return part.jobs.contains(job.id) || part.likelyJob == job.id || mayBeItsData
            }
    }

    /// A job may still read all its data, and keep only some of its copies; it is not known which data those have.
    private func missingCopy(of old: SavedData.Job) -> JobGap? {
        guard let earlier = old.output, let left = successor(of: old)?.output?.copiesLeft(of: earlier) else {
            return nil
        }
        let saved = after.parts.filter { $0.savers?.contains(successor(of: old)?.id ?? "") == true }.map(
            \.label)
        guard left.now < saved.count else { return nil }
        let words = "leaves only \(left.now) of its \(left.before) copies, although it reads \(saved.inWords)"
        return JobGap(subject: "job \(old.name)", problem: words)
    }

    func isNew(_ job: SavedData.Job) -> Bool { !before.jobs.contains { $0.id == job.id } }

    /// The labels of the databases, volumes and folders that no job was seen to save, before or after the change.
    var neverSaved: [String] {
        let unsavedNow = after.parts.filter(\.saved.isEmpty).map(\.label)
        let unsavedBefore = before.parts.filter { part in
            part.saved.isEmpty && !kept.data.ids.isDisjoint(with: part.unsaved)
        }
        return unsavedBefore.map(\.label).filter { unsavedNow.contains($0) }
    }

    var success: String {
        let saved = after.parts.filter { !data.ids.isDisjoint(with: $0.saved) }.map(\.label)
        return saved.isEmpty ? "no job was seen to save data" : "these are saved: \(saved.inWords)"
    }

    /// Returns the labels of the data whose backup job has changed, or may have changed.
    ///
    /// - Parameter usersOfImages: What uses an image that the change has replaced, such as `CronJob shop/backup`.
    func labelsOfDataWithChangedBackup(given effects: [Effect], usersOfImages: [String]) -> Set<String> {
        let changedBackupJobs = before.jobs.filter { job in
            job.leavesCopy && (hasChanged(job, by: effects) || usersOfImages.contains("CronJob \(job.name)"))
        }
        let changedJobIDs = Set(changedBackupJobs.map(\.id))
        let dataOfChangedJobs = before.parts.filter { part in
            let knownAndLikelyJobs = part.jobs + [part.likelyJob ?? ""]
            return !changedJobIDs.isDisjoint(with: knownAndLikelyJobs)
        }
        let affectedData = dataOfChangedJobs + partsPerhapsSaved(by: changedJobIDs)
        return Set(affectedData.map(\.label))
    }

    private func partsPerhapsSaved(by jobIDs: Set<String>) -> [SavedData.Part] {
        let jobsSeenToSaveData = before.parts.flatMap(\.jobs)
        if jobIDs.isSubset(of: jobsSeenToSaveData) { return [] }
        // The lab recognises a backup by the files that a job reads. That does not work for some data, such as Redis
        // keys in memory. A job that was not seen to save anything may be saving such data.
        return before.parts.filter { !$0.isWatched }
    }

    /// Whether a job is gone, fails, reads a file that the change wrote, or has a changed systemd unit or CronJob.
    private func hasChanged(_ old: SavedData.Job, by effects: [Effect] = []) -> Bool {
        guard let new = after.jobs.first(where: { $0.id == old.id }) else { return true }
        if new.failure != nil || new.readsChangedFile { return true }
        // A job does not read its own systemd unit or CronJob, so `readsChangedFile` misses an edit to either.
        return effects.contains { effect in isDefinition(named: effect.item.name, of: old) }
    }

    private func isDefinition(named itemName: String, of job: SavedData.Job) -> Bool {
        // The job `backup@db` is defined by the file `backup@.service`, so only the part before the `@` is compared.
        let unitName = job.name.prefix { $0 != "@" }
        let isUnitFile = itemName.contains("/systemd/") && itemName.contains("/\(unitName)")
        let isCronJob = itemName.hasSuffix(" \(job.name)")
        return isUnitFile || isCronJob
    }

    /// Returns the current version of an earlier job; nil if the job is gone.
    func successor(of old: SavedData.Job) -> SavedData.Job? {
        if let sameJob = after.jobs.first(where: { $0.id == old.id }) { return sameJob }
        let newJobs = after.jobs.filter(isNew)
        if let sameName = newJobs.first(where: { $0.name == old.name }) { return sameName }
        guard let title = old.title else { return nil }
        return newJobs.first { new in new.title == title && mayHaveSamePurpose(new, as: old) }
    }

    func predecessor(of new: SavedData.Job) -> SavedData.Job? {
        before.jobs.first { successor(of: $0)?.id == new.id }
    }

    /// A new job that fails is always accepted, because it is unknown what it would write.
    private func mayHaveSamePurpose(_ new: SavedData.Job, as old: SavedData.Job) -> Bool {
        new.failure != nil || new.leavesCopy == old.leavesCopy
    }

    /// Returns a problem if the incremental backup of a database is no longer scheduled, and nothing replaces it.
    ///
    /// An incremental backup reads only a few files, so the lab can only guess which job makes it.
    private func gapOfIncrementalJob(in part: SavedData.Part) -> JobGap? {
        guard let oldJob = before.jobs.first(where: { $0.id == part.likelyJob }),
            let partNow = after.parts.first(where: { $0.label == part.label })
        else { return nil }
        let isOldJobGone = successor(of: oldJob) == nil
        let isSavedNow = !partNow.saved.isEmpty
        guard isOldJobGone, !isSavedNow, !hasNewLikelyJob(partNow) else { return nil }
        return JobGap(
            subject: part.label, problem: "no longer saved, since \(oldJob.name) is no longer scheduled")
    }

    /// The data is still saved, but its copy stays on its machine, or lacks a table.
    private func weakerCopy(of old: SavedData.Part) -> JobGap? {
        guard let new = after.parts.first(where: { $0.label == old.label }), !new.saved.isEmpty,
            !old.saved.isEmpty
        else {
            return nil
        }
        if old.isElsewhere, !new.isElsewhere {
            return JobGap(subject: old.label, problem: "its copy no longer leaves its machine")
        }
        let tables = (new.leftOutTables ?? []).subtracting(old.leftOutTables ?? []).sorted()
        return tables.isEmpty
            ? nil : JobGap(subject: old.label, problem: "its dump now leaves out \(tables.inWords)")
    }

    private func hasNewLikelyJob(_ part: SavedData.Part) -> Bool {
        guard let jobID = part.likelyJob else { return false }
        return !before.jobs.contains { $0.id == jobID }
    }

    private func gap(in part: SavedData.Part) -> JobGap? {
        let savedBefore = part.saved.intersection(kept.data.ids)
        let unsavedCount = countNoLongerSaved(among: savedBefore)
        guard unsavedCount > 0, let job = before.jobs(of: part).first else { return nil }
        guard !mayHaveLookedSavedByChance(part), !isStillSavedUnwatched(part, by: job) else { return nil }
        let words = "no longer saved, since \(job.name) \(reasonForNotSaving(job))"
        if unsavedCount == savedBefore.count { return JobGap(subject: part.label, problem: words) }
        let share = "\(unsavedCount.withCommas) of \(savedBefore.count.counting("file"))"
        return JobGap(subject: part.label, problem: "\(share) are \(words)")
    }

    /// Whether the same job still reads the server of a database that the lab can no longer watch, and still leaves a copy.
    ///
    /// After a failover, the lab counts the reads of the new primary, while the job dumps the old one, now a standby.
    private func isStillSavedUnwatched(_ part: SavedData.Part, by job: SavedData.Job) -> Bool {
        guard let now = after.parts.first(where: { $0.label == part.label }), !now.isWatched else {
            return false
        }
        return now.likelyJob == job.id && !hasChanged(job) && successor(of: job)?.leavesCopy == true
    }

    /// The lab records a file as backed up if any program reads it while a scheduled job runs.
    ///
    /// So an app that happens to read its own files at that moment is mistaken for a backup.
    private func mayHaveLookedSavedByChance(_ part: SavedData.Part) -> Bool {
        let dataFileIDs = kept.data.ids
        let savedCount = part.saved.intersection(dataFileIDs).count
        let unsavedCount = part.unsaved.intersection(dataFileIDs).count
        // A real backup job would have read most of the files.
        guard savedCount <= unsavedCount else { return false }
        // If a job was edited, was removed or now fails, a real backup may have ended. So assume no mistake then.
        return before.jobs(of: part).allSatisfy { job in !hasChanged(job) }
    }

    private func countNoLongerSaved(among ids: Set<String>) -> Int {
        let savedNow = Set(after.parts.flatMap(\.saved))
        let unsavedNow = Set(after.parts.flatMap(\.unsaved))
        return ids.count { id in
            let places = currentIDs(ofItem: id)
            let isSaved = places.contains(where: savedNow.contains)
            let isListedAsUnsaved = places.contains(where: unsavedNow.contains)
            return isListedAsUnsaved && !isSaved
        }
    }

    /// Returns the ids that an item has now: several if it is replicated, or a new one if it has moved.
    private func currentIDs(ofItem id: String) -> Set<String> {
        if let replicas = copies[id] { return replicas }
        if let moved = kept.moves[id] { return [moved.id] }
        return [id]
    }

    /// Returns words that follow the job's name in a message.
    private func reasonForNotSaving(_ old: SavedData.Job) -> String {
        guard let new = successor(of: old) else { return "is no longer scheduled" }
        if let failure = new.failure { return "\(new.verb): \(failure)" }
        if new.leavesCopy { return "succeeds without reading it" }
        return old.output.flatMap { new.output?.reasonForNoCopy(unlike: $0) } ?? "leaves no copy"
    }
}

extension SavedData.Job {

    /// Its name with its file and its machine, because several jobs may run the same program.
    var fullName: String { title ?? name }

    /// Returns the job's label for messages and for `mayDiffer`, such as `office: job remind`.
    func label(as kind: String) -> String { "\(place ?? "lab"): \(kind) \(name)" }
}
