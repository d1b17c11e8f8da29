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
    /// The labels of the servers whose data files the case has deleted, replaced or overwritten.
    private var hitServers: Set<String> = []

    /// Prepares to judge one case.
    ///
    /// - Parameters:
    ///   - first: The items of the survey before the fault, by their ids.
    ///   - last: The items of the survey after the recovery, by their ids.
    ///   - churn: The changes that a healthy lab makes by itself.
    init(
        of history: CaseHistory, from first: [String: LabSurvey.Item], to last: [String: LabSurvey.Item],
        churn: Churn
    ) {
        self.history = history
        self.churn = churn
        self.first = first
        self.last = last
        beforeFault = history.beforeFault.itemsByID
        afterFault = history.afterFault.itemsByID
        let damagedDataFiles = first.values.filter { item in item.isRewrittenByProgram && hasHit(item) }
        hitServers = Set(damagedDataFiles.compactMap(\.server))
    }

    /// Whether the case has hit an item of the first survey, that is, has deleted, replaced or overwritten it.
    ///
    /// Only files and folders have the metadata that shows this. Another item, such as a table, counts as hit if its
    /// server or its database was hit.
    func hasHit(_ item: LabSurvey.Item) -> Bool {
        if item.kind == .server { return hitServers.contains(item.label) || isOnDestroyedMachine(item) }
        if let oldTrace = traceBeforeFault(of: item) {
            return wasHitByFault(item) || looksHitAfterRecovery(item, comparedWith: oldTrace)
        }
        guard let parent = serverOrParent(of: item) else { return false }
        return hasHit(parent)
    }

    /// Whether the survey after the recovery shows that a file or a folder was deleted, replaced or overwritten.
    ///
    /// - Parameter oldTrace: The item's metadata before the fault.
    private func looksHitAfterRecovery(_ item: LabSurvey.Item, comparedWith oldTrace: Trace) -> Bool {
        guard let newTrace = last[item.id]?.trace else { return true }
        if isReplaced(item, from: oldTrace, to: newTrace) { return true }
        // A program writes its own data files during a recovery too, so a write to them proves nothing.
        if item.isRewrittenByProgram { return false }
        // If a healthy lab also writes the file, only a loss of more than half of its size counts.
        if isWrittenByItself(item) { return oldTrace.isCutDown(in: newTrace) }
        return oldTrace.written != newTrace.written
    }

    /// Whether it is certain that the case has deleted, replaced or overwritten an item.
    ///
    /// A file that changed only during the section does not count, because a periodic job may have run in that time.
    func isSurelyHit(_ item: LabSurvey.Item) -> Bool {
        if item.kind == .server { return hasHit(item) }
        if wasHitByFault(item) { return true }
        // An item such as a table has no file metadata, so its server or its database decides.
        guard !item.hasFileMetadata, let parent = serverOrParent(of: item) else { return false }
        return isSurelyHit(parent)
    }

    /// Whether the folder around an item is gone, so that the folder is reported instead of the item.
    ///
    /// A folder that looks like a cache does not count, because its loss would only cause a warning.
    func isGoneWithItsFolder(_ item: LabSurvey.Item) -> Bool {
        guard let id = item.folderID, last[id] == nil, let folder = first[id] else { return false }
        return !folder.looksLikeCacheOrBackup
    }

    /// Whether an item also disappears in a lab without a fault.
    ///
    /// That includes a service which does not start at boot, but only if its machine has booted during the case.
    func alsoDisappearsInQuietRuns(_ item: LabSurvey.Item) -> Bool {
        if churn.isPassing(item) { return true }
        return churn.boot.excuses(item) && hasBooted(under: item)
    }

    /// Returns the parts of an item that are not compared, because they also change without the case.
    func mask(of item: LabSurvey.Item) -> Churn.Changes {
        var mask = churn.changes[item.id] ?? Churn.Changes()
        guard mayHaveOtherContent(item) else { return mask }
        if !canCompareLines(of: item) { mask.aspects.insert(.lines) }
        mask.aspects.formUnion([.content, .fact("size"), .fact("target"), .rows])
        return mask
    }

    /// Whether an item is a file outside the data folders that was already being written before the fault.
    private func mayHaveOtherContent(_ item: LabSurvey.Item) -> Bool {
        guard item.isOutsideDataFolders, item.kind == .file else { return false }
        return item.trace?.isOpen == true || hasChangedBeforeFault(item)
    }

    /// Whether a missing line would prove a loss, in a file that was already being written before the fault.
    private func canCompareLines(of file: LabSurvey.Item) -> Bool {
        // If no quiet run changes the file, then the case's preparation has written it after the first survey. So nobody
        // knows which lines it had at the time of the fault.
        let changesInQuietRuns = churn.changes[file.id]?.aspects.contains(.content) == true
        if churn.isMeasured == true, !changesInQuietRuns { return false }
        // If nothing has written the file since the fault, every difference is older than the fault.
        let isWrittenSinceFault = traceBeforeFault(of: file)?.written != last[file.id]?.trace?.written
        return isWrittenSinceFault
    }

    /// The ids of the files and folders that the fault has destroyed.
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

    /// Whether an item that the fault has damaged has lost more than half of its files.
    ///
    /// If the item's files are neither counted nor listed, as for a single file, it counts as lost as a whole.
    private func hasLostMostFiles(
        _ item: LabSurvey.Item, id: String, from oldTrace: Trace, to newTrace: Trace
    ) -> Bool {
        // For a very large folder, only the number of files is known. In a repository, `count` means commits instead.
        if let oldCount = item.count, item.kind != .repository {
            let newCount = afterFault[id]?.count ?? 0
            return 2 * newCount < oldCount
        }
        guard let oldFiles = oldTrace.files else { return true }
        let lostFiles = oldTrace.replaced(by: newTrace)
        return 2 * lostFiles.count > oldFiles.count
    }

    /// Whether the fault deleted, replaced or overwrote an item before the section began.
    ///
    /// It compares the item's file metadata just before and just after the fault.
    private func wasHitByFault(_ item: LabSurvey.Item) -> Bool {
        if isOnDestroyedMachine(item) { return true }
        guard let oldTrace = traceBeforeFault(of: item) else { return false }
        let wasReadAfterFault = hasAnswered(for: item, in: afterFault)
        guard wasReadAfterFault else { return false }
        // The fault has deleted an item that has no metadata afterwards.
        guard let newTrace = afterFault[item.id]?.trace else { return true }
        return oldTrace.isCutDown(in: newTrace) || isReplaced(item, from: oldTrace, to: newTrace)
            || isWrittenUnexpectedly(item, from: oldTrace, to: newTrace)
    }

    /// Whether something has written to an item where a healthy lab does not write.
    private func isWrittenUnexpectedly(_ item: LabSurvey.Item, from oldTrace: Trace, to newTrace: Trace)
        -> Bool
    {
        if item.isRewrittenByProgram { return hasChangedIdleFile(in: item, from: oldTrace, to: newTrace) }
        return oldTrace.written != newTrace.written && !isWrittenByItself(item)
    }

    /// Whether a file that a program does not normally write has changed in that program's folder.
    ///
    /// - Parameters:
    ///   - oldTrace: The folder's metadata just before the fault.
    ///   - newTrace: The folder's metadata just after the fault.
    private func hasChangedIdleFile(in item: LabSurvey.Item, from oldTrace: Trace, to newTrace: Trace) -> Bool
    {
        let changedFiles = oldTrace.touched(by: newTrace)
        return !changedFiles.isDisjoint(with: idleFiles(in: item, until: oldTrace))
    }

    /// Returns the names of the files in a program's folder that the program does not normally write.
    ///
    /// Such a file was not open in the first survey, has not changed until the fault, and does not change in quiet runs.
    private func idleFiles(in item: LabSurvey.Item, until traceBeforeFault: Trace) -> Set<String> {
        guard let firstTrace = item.trace else { return [] }
        let openFiles = firstTrace.openFiles ?? []
        let changedBeforeFault = firstTrace.touched(by: traceBeforeFault)
        let untouchedInQuietRuns = churn.motions[item.id]?.untouched ?? firstTrace.names
        return untouchedInQuietRuns.subtracting(openFiles).subtracting(changedBeforeFault)
    }

    /// Whether an item, or a file in it, was deleted or created again.
    ///
    /// A file does not count if the same happens to it in a lab without a fault.
    func isReplaced(_ item: LabSurvey.Item, from oldTrace: Trace, to newTrace: Trace) -> Bool {
        let replacedFiles = oldTrace.replaced(by: newTrace)
        let stayingInQuietRuns = churn.motions[item.id]?.staying ?? oldTrace.names
        return !replacedFiles.isDisjoint(with: stayingInQuietRuns)
    }

    /// Whether an item is also written in a healthy lab.
    func isWrittenByItself(_ item: LabSurvey.Item) -> Bool {
        churn.motions[item.id] != nil || item.trace?.isOpen == true || hasChangedBeforeFault(item)
    }

    /// Whether a file or a folder was changed or deleted between the first survey and the fault.
    ///
    /// In that time, the drill's clients write data, and the case runs its preparation and its backup.
    func hasChangedBeforeFault(_ item: LabSurvey.Item) -> Bool {
        guard let firstTrace = item.trace else { return false }
        let wasReadBeforeFault = hasAnswered(for: item, in: beforeFault)
        guard wasReadBeforeFault else { return false }
        guard let laterTrace = beforeFault[item.id]?.trace else { return true }
        // The modification time is preferred, because `written` also changes when a backup makes a hard link.
        if firstTrace.modified != nil { return laterTrace.modified != firstTrace.modified }
        return laterTrace.written != firstTrace.written
    }

    /// Whether a file or a folder outside the data folders does not have to be restored.
    ///
    /// That is so if it was already gone before the fault. It is also so for a file such as an SSH host key, if the fault
    /// has destroyed the machine. The new machine may have a new identity.
    func excuses(_ item: LabSurvey.Item) -> Bool {
        guard item.isOutsideDataFolders, item.hasFileMetadata else { return false }
        let wasGoneBeforeFault = hasAnswered(for: item, in: beforeFault) && beforeFault[item.id] == nil
        if wasGoneBeforeFault { return true }
        let identifiesItsMachine = item.about["identity"] != nil
        return identifiesItsMachine && isOnDestroyedMachine(item)
    }

    /// The ids of the servers and databases whose data was in an `emptyDir` of a pod that has been replaced.
    ///
    /// Kubernetes deletes an `emptyDir` together with its pod.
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

    /// Whether the fault has destroyed the disks of the machine that an item is on.
    func isOnDestroyedMachine(_ item: LabSurvey.Item) -> Bool {
        history.destroyed.contains(machine(of: item))
    }

    /// Whether the machine of an item has booted between the two surveys.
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
        traces[machineID(of: item)] != nil && !isBetweenPods(item, in: traces)
    }

    /// Whether an item's Kubernetes volume existed at some moment, but could not be read because no pod had mounted it.
    ///
    /// - Parameter traces: The metadata of the files at that moment, such as ``beforeFault``.
    private func isBetweenPods(_ item: LabSurvey.Item, in traces: [String: LabSurvey.Item]) -> Bool {
        let volume = root(of: item)
        guard let oldUID = volume.about["volumeUID"], let claim = volume.about["claim"] else { return false }
        let volumeID = LabSurvey.Item(.volume, "of claim \(claim)", in: item.place).id
        let wasNotRead = traces[volumeID] == nil
        let isSameVolumeAfterRecovery = last[volumeID]?.about["volumeUID"] == oldUID
        return wasNotRead && isSameVolumeAfterRecovery
    }

    /// Returns the file metadata of an item from just before the fault, or else from the first survey.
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
