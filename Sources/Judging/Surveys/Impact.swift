/// Decides which items the fault or the section has hit, and which changed by themselves.
///
/// An item is "hit" if it was deleted, replaced or overwritten.
struct Impact {
    let history: CaseHistory
    let churn: Churn
    /// The items of the first survey, by their ids.
    let first: [String: LabSurvey.Item]
    /// The files and folders as they were just before the fault, by their ids; only their metadata was read.
    let beforeFault: [String: LabSurvey.Item]
    /// The files and folders as they were just after the fault, by their ids; only their metadata was read.
    let afterFault: [String: LabSurvey.Item]
    /// The items of the survey after the recovery, by their ids.
    let last: [String: LabSurvey.Item]
    /// What was pushed between the two.
    let pushes: [Push]
    private var hitServerLabels: Set<String> = []

    init(
        of history: CaseHistory, from first: [String: LabSurvey.Item], to last: [String: LabSurvey.Item],
        churn: Churn
    ) {
        self.history = history
        self.churn = churn
        self.first = first
        self.last = last
        pushes = first.compactMap { id, old in Push(from: old, to: last[id]) }
        beforeFault = history.beforeFault.itemsByID
        afterFault = history.afterFault.itemsByID
        let damagedDataFiles = first.values.filter { item in item.isRewrittenByProgram && hasHit(item) }
        hitServerLabels = Set(damagedDataFiles.compactMap(\.server))
    }

    /// A table has no file metadata, so it counts as hit if its server or database was hit.
    func hasHit(_ item: LabSurvey.Item) -> Bool {
        if item.kind == .server { return hitServerLabels.contains(item.label) || isOnDestroyedMachine(item) }
        if let oldTrace = traceBeforeFault(of: item) {
            return wasHitByFault(item) || looksHitAfterRecovery(item, comparedWith: oldTrace)
        }
        guard let parent = serverOrParent(of: item) else { return false }
        return hasHit(parent)
    }

    private func looksHitAfterRecovery(_ item: LabSurvey.Item, comparedWith oldTrace: Trace) -> Bool {
        guard let newTrace = last[item.id]?.trace else { return true }
        if isReplaced(item, from: oldTrace, to: newTrace) { return true }
        // A database writes to its files whenever it runs, so a write is no sign of damage.
        if item.isRewrittenByProgram { return false }
        // A file such as a log is written all the time. It counts as hit if it has lost over half of its size.
        if isWrittenByItself(item) { return oldTrace.isCutDown(in: newTrace) }
        return oldTrace.written != newTrace.written
    }

    /// Whether it is certain that the case has deleted, replaced or overwritten an item.
    ///
    /// For a file, this is certain only if the fault itself did it. A later change, during the recovery, could come
    /// from a periodic job.
    func isSurelyHit(_ item: LabSurvey.Item) -> Bool {
        if item.kind == .server { return hasHit(item) }
        if wasHitByFault(item) { return true }
        guard !item.hasFileMetadata, let parent = serverOrParent(of: item) else { return false }
        return isSurelyHit(parent)
    }

    /// Whether a missing item needs no finding of its own, because its whole folder is reported as lost.
    func isGoneWithItsFolder(_ item: LabSurvey.Item) -> Bool {
        guard let id = item.folderID, last[id] == nil, let folder = first[id] else { return false }
        // A lost cache or backup folder may get only a warning. That is too mild for data inside the folder, so such
        // data needs its own finding.
        return !folder.looksLikeCacheOrBackup
    }

    func alsoDisappearsInQuietRuns(_ item: LabSurvey.Item) -> Bool {
        if churn.isPassing(item) { return true }
        // Some services do not start at boot, so any reboot makes them disappear.
        return churn.boot.excuses(item) && hasBooted(under: item)
    }

    /// Returns what to ignore when comparing an item, such as the size of a growing log.
    func mask(of item: LabSurvey.Item) -> Churn.Changes {
        var mask = churn.changes[item.id] ?? Churn.Changes()
        guard isBusyNonDataFile(item) else { return mask }
        if !canCompareLines(of: item) { mask.aspects.insert(.lines) }
        mask.aspects.formUnion([.content, .fact("size"), .fact("target"), .rows])
        return mask
    }

    private func isBusyNonDataFile(_ item: LabSurvey.Item) -> Bool {
        guard item.isOutsideDataFolders, item.kind == .file else { return false }
        return item.trace?.isOpen == true || hasChangedBeforeFault(item)
    }

    private func canCompareLines(of file: LabSurvey.Item) -> Bool {
        let changesInQuietRuns = churn.changes[file.id]?.aspects.contains(.content) == true
        let hasQuietRuns = churn.isMeasured == true
        // If no quiet run changes this busy file, assume that the case wrote to it while setting up the fault.
        // The lines from the first survey are then out of date.
        if hasQuietRuns, !changesInQuietRuns { return false }
        // The case can have lost a line only if the file was written since the fault.
        let isWrittenSinceFault = traceBeforeFault(of: file)?.written != last[file.id]?.trace?.written
        return isWrittenSinceFault
    }

    var destroyedIDs: Set<String> {
        let destroyed = first.filter { id, item in wasDestroyed(item, id: id) }
        return Set(destroyed.keys)
    }

    /// Whether the fault has destroyed a file, or most of a folder.
    ///
    /// Caches and backups never count.
    func wasDestroyed(_ item: LabSurvey.Item, id: String) -> Bool {
        guard let oldTrace = beforeFault[id]?.trace ?? item.trace else { return false }
        let newTrace = afterFault[id]?.trace
        guard oldTrace != newTrace, !item.looksLikeCacheOrBackup, wasHitByFault(item) else { return false }
        if isOnDestroyedMachine(item) { return true }
        guard let newTrace else { return true }
        return hasLostMostFiles(item, id: id, from: oldTrace, to: newTrace)
    }

    private func hasLostMostFiles(
        _ item: LabSurvey.Item, id: String, from oldTrace: Trace, to newTrace: Trace
    ) -> Bool {
        // The survey only counts the files of a very large folder. A repository is left out, because it counts commits.
        if let oldCount = item.count, item.kind != .repository {
            let newCount = afterFault[id]?.count ?? 0
            return 2 * newCount < oldCount
        }
        // A single file has no list of files. Any damage to it is a total loss.
        guard let oldFiles = oldTrace.files else { return true }
        let lostFiles = oldTrace.replaced(by: newTrace)
        return 2 * lostFiles.count > oldFiles.count
    }

    private func wasHitByFault(_ item: LabSurvey.Item) -> Bool {
        if isOnDestroyedMachine(item) { return true }
        guard let oldTrace = traceBeforeFault(of: item) else { return false }
        let wasReadAfterFault = hasAnswered(for: item, in: afterFault)
        guard wasReadAfterFault else { return false }
        guard let newTrace = afterFault[item.id]?.trace else { return true }
        return oldTrace.isCutDown(in: newTrace) || isReplaced(item, from: oldTrace, to: newTrace)
            || isWrittenUnexpectedly(item, from: oldTrace, to: newTrace)
    }

    private func isWrittenUnexpectedly(_ item: LabSurvey.Item, from oldTrace: Trace, to newTrace: Trace)
        -> Bool
    {
        if item.isRewrittenByProgram { return hasChangedIdleFile(in: item, from: oldTrace, to: newTrace) }
        return oldTrace.written != newTrace.written && !isWrittenByItself(item)
    }

    private func hasChangedIdleFile(in item: LabSurvey.Item, from oldTrace: Trace, to newTrace: Trace) -> Bool
    {
        let changedFiles = oldTrace.touched(by: newTrace)
        return !changedFiles.isDisjoint(with: idleFiles(in: item, until: oldTrace))
    }

    /// Returns the files that a program normally leaves alone, such as `PG_VERSION` in PostgreSQL's folder.
    private func idleFiles(in item: LabSurvey.Item, until traceBeforeFault: Trace) -> Set<String> {
        guard let firstTrace = item.trace else { return [] }
        let openFiles = firstTrace.openFiles ?? []
        let changedBeforeFault = firstTrace.touched(by: traceBeforeFault)
        let untouchedInQuietRuns = churn.motions[item.id]?.untouched ?? firstTrace.names
        return untouchedInQuietRuns.subtracting(openFiles).subtracting(changedBeforeFault)
    }

    /// Whether a file was deleted or created again; for a folder, any file in it counts.
    func isReplaced(_ item: LabSurvey.Item, from oldTrace: Trace, to newTrace: Trace) -> Bool {
        let replacedFiles = oldTrace.replaced(by: newTrace)
        // Files that a healthy lab replaces by itself do not count.
        let keptInQuietRuns = churn.motions[item.id]?.staying ?? oldTrace.names
        return !replacedFiles.isDisjoint(with: keptInQuietRuns)
    }

    /// Whether programs write to a file or a folder even without a fault, as they do to a log.
    func isWrittenByItself(_ item: LabSurvey.Item) -> Bool {
        let isWrittenInQuietRuns = churn.motions[item.id] != nil
        let isOpenForWriting = item.trace?.isOpen == true
        return isWrittenInQuietRuns || isOpenForWriting || hasChangedBeforeFault(item)
    }

    /// Whether a file or a folder was changed or deleted between the first survey and the fault.
    ///
    /// In that time, the drill's clients write data, and the case runs its preparation and its backup.
    func hasChangedBeforeFault(_ item: LabSurvey.Item) -> Bool {
        guard let firstTrace = item.trace else { return false }
        let wasReadBeforeFault = hasAnswered(for: item, in: beforeFault)
        guard wasReadBeforeFault else { return false }
        guard let laterTrace = beforeFault[item.id]?.trace else { return true }
        // Prefer the modification time, because the ctime also changes when a backup only creates a hard link to the file.
        if firstTrace.modified != nil { return laterTrace.modified != firstTrace.modified }
        return laterTrace.written != firstTrace.written
    }

    /// Whether a file or a folder does not have to be restored.
    ///
    /// Two kinds of file need no restore: one that was already gone before the fault, and one that a rebuilt machine
    /// creates for itself, such as an SSH host key. Files in volumes and data folders must always be restored.
    func excuses(_ item: LabSurvey.Item) -> Bool {
        guard item.isOutsideDataFolders, item.hasFileMetadata else { return false }
        let wasGoneBeforeFault = hasAnswered(for: item, in: beforeFault) && beforeFault[item.id] == nil
        if wasGoneBeforeFault { return true }
        // A rebuilt machine may have a new identity, such as a new SSH host key.
        let identifiesItsMachine = item.about["identity"] != nil
        return identifiesItsMachine && isOnDestroyedMachine(item)
    }

    /// The ids of the servers and databases that lost their data when their pod was replaced.
    ///
    /// The data was in an `emptyDir`, which Kubernetes deletes with the pod.
    var endedWithTheirPods: Set<String> {
        let ended = first.filter { id, old in
            guard let pod = old.about["endsWithPod"], let new = last[id] else { return false }
            return new.about["endsWithPod"] != pod && new.doubt == nil
        }
        return Set(ended.keys)
    }

    /// The number of Git repositories that have more commits than in the first survey.
    var grownRepositories: Int {
        first.count { id, old in
            old.kind == .repository && (last[id]?.count ?? 0) > (old.count ?? 0)
        }
    }

    func isOnDestroyedMachine(_ item: LabSurvey.Item) -> Bool {
        history.destroyed.contains(machine(of: item))
    }

    func hasBooted(under item: LabSurvey.Item) -> Bool {
        let id = machineID(of: item)
        return first[id]?.about["boot"] != last[id]?.about["boot"]
    }

    /// Returns the outermost folder, the volume or the database that contains an item.
    ///
    /// If no such item is in the surveys, it returns the item itself.
    func root(of item: LabSurvey.Item) -> LabSurvey.Item {
        guard let id = item.parentID else { return item }
        return first[id] ?? beforeFault[id] ?? last[id] ?? item
    }

    /// Whether an item's machine or volume could be read at the moment when `traces` was recorded.
    ///
    /// If it could not, then the item may have existed although `traces` lacks it.
    ///
    /// - Parameter traces: The metadata of the files at one moment, such as ``beforeFault``.
    func hasAnswered(for item: LabSurvey.Item, in traces: [String: LabSurvey.Item]) -> Bool {
        traces[machineID(of: item)] != nil && !wasVolumeOnlyUnmounted(of: item, in: traces)
    }

    private func wasVolumeOnlyUnmounted(of item: LabSurvey.Item, in foundItems: [String: LabSurvey.Item])
        -> Bool
    {
        let volume = root(of: item)
        guard let oldUID = volume.about["volumeUID"], let claim = volume.about["claim"] else { return false }
        let volumeID = LabSurvey.Item(.volume, "of claim \(claim)", in: item.place).id
        let wasNotFound = foundItems[volumeID] == nil
        // The survey finds only mounted volumes. A volume that has its old UID after the recovery was never deleted.
        let isSameVolumeAfterRecovery = last[volumeID]?.about["volumeUID"] == oldUID
        return wasNotFound && isSameVolumeAfterRecovery
    }

    private func traceBeforeFault(of item: LabSurvey.Item) -> Trace? {
        beforeFault[item.id]?.trace ?? item.trace
    }

    private func serverOrParent(of item: LabSurvey.Item) -> LabSurvey.Item? {
        guard let id = item.server ?? item.parentID else { return nil }
        return first[id]
    }

    private func machine(of item: LabSurvey.Item) -> String { root(of: item).about["machine"] ?? item.place }

    private func machineID(of item: LabSurvey.Item) -> String {
        let name = machine(of: item)
        return LabSurvey.Item(.machine, name, in: name).id
    }
}
