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
        let hitFiles = first.values.filter { item in item.isWhole && hasHit(item) }
        hitServers = Set(hitFiles.compactMap(\.server))
    }

    /// Whether the case has hit an item of the first survey, that is, has deleted, replaced or overwritten it.
    ///
    /// Only files and folders have the metadata that shows this. Another item, such as a table, counts as hit if its
    /// server or its database was hit.
    func hasHit(_ item: LabSurvey.Item) -> Bool {
        if item.kind == .server { return hitServers.contains(item.label) || isDestroyed(item) }
        guard let oldTrace = traceBeforeFault(of: item) else {
            guard let parent = serverOrParent(of: item) else { return false }
            return hasHit(parent)
        }
        if wasHitByFault(item) { return true }
        guard let newTrace = last[item.id]?.trace else { return true }
        if isReplaced(item, from: oldTrace, to: newTrace) { return true }
        // A program also writes its own files during a recovery, so a write does not show that the case has hit them.
        // A folder or file that the program rewrites (`isWhole`) counts only if it was replaced, which was checked above.
        // Another file that is written in a healthy lab also counts if it has shrunk to less than half.
        if item.isWhole { return false }
        if isWrittenByItself(item) { return oldTrace.isCutDown(in: newTrace) }
        return oldTrace.written != newTrace.written
    }

    /// Whether it is certain that the case has deleted, replaced or overwritten an item.
    ///
    /// A file that changed only during the section does not count, because a periodic job may have run in that time.
    func isSurelyHit(_ item: LabSurvey.Item) -> Bool {
        if item.kind == .server { return hasHit(item) }
        if wasHitByFault(item) { return true }
        guard item.trace == nil, let parent = serverOrParent(of: item) else { return false }
        return isSurelyHit(parent)
    }

    /// Whether the folder around an item is gone, so that the folder is reported instead of the item.
    ///
    /// A folder that looks like a cache does not count, because its loss would only cause a warning.
    func isGoneWithItsFolder(_ item: LabSurvey.Item) -> Bool {
        guard let id = item.folderID, last[id] == nil, let folder = first[id] else { return false }
        return folder.looksLike == nil
    }

    /// Whether an item also disappears in a lab without a fault.
    ///
    /// A service that disappears only at a boot counts if its machine has booted in this case.
    func alsoDisappearsInQuietRuns(_ item: LabSurvey.Item) -> Bool {
        if churn.isPassing(item) { return true }
        return churn.boot.excuses(item) && hasBooted(under: item)
    }

    /// Returns the parts of an item that are not compared, because they also change without the case.
    func mask(of item: LabSurvey.Item) -> Churn.Changes {
        var mask = churn.changes[item.id] ?? Churn.Changes()
        guard item.isExtra, item.kind == .file else { return mask }
        guard item.trace?.isOpen == true || hasChangedBeforeFault(item) else { return mask }
        // The file was open for writing, or it changed between the first survey and the fault. So its content may differ.
        // Its lines are still compared, except in two situations:
        // - The quiet runs, which have no fault, never change the file. Then the case's preparation wrote it after the first
        //   survey, and nobody knows which lines the file had at the time of the fault.
        // - Nothing has written the file since the fault, so every difference is older than the fault.
        let areLinesUnknown = churn.isMeasured == true && !mask.aspects.contains(.content)
        let isUnchangedSinceFault = traceBeforeFault(of: item)?.written == last[item.id]?.trace?.written
        if areLinesUnknown || isUnchangedSinceFault { mask.aspects.insert(.lines) }
        mask.aspects.formUnion([.content, .fact("size"), .fact("target"), .rows])
        return mask
    }

    /// The ids of the files and folders that the fault has destroyed.
    var destroyedIDs: Set<String> {
        let destroyed = first.filter { id, item in wasDestroyed(item, id: id) }
        return Set(destroyed.keys)
    }

    /// Whether the fault has destroyed a file or a folder.
    ///
    /// A file is destroyed if it was deleted, replaced or overwritten. Some folders are one item for all their files, such
    /// as the data folder of a database. Such a folder is destroyed if it has lost more than half of its files.
    func wasDestroyed(_ item: LabSurvey.Item, id: String) -> Bool {
        guard let oldTrace = beforeFault[id]?.trace ?? item.trace else { return false }
        let newTrace = afterFault[id]?.trace
        guard oldTrace != newTrace, item.looksLike == nil, wasHitByFault(item) else { return false }
        guard !isDestroyed(item), let newTrace else { return true }
        // For a very large folder, only the number of files is known. The count of a repository is its commits, not files.
        if let oldCount = item.count, item.kind != .repository {
            let newCount = afterFault[id]?.count ?? 0
            return 2 * newCount < oldCount
        }
        // A trace without a list of files is that of a single file, which the fault has damaged as a whole.
        guard let oldFiles = oldTrace.files else { return true }
        return 2 * oldTrace.replaced(by: newTrace).count > oldFiles.count
    }

    /// Whether the fault deleted, replaced or overwrote the item before the section began.
    private func wasHitByFault(_ item: LabSurvey.Item) -> Bool {
        if isDestroyed(item) { return true }
        guard let oldTrace = traceBeforeFault(of: item), hasAnswered(for: item, in: afterFault) else {
            return false
        }
        guard let newTrace = afterFault[item.id]?.trace else { return true }
        if oldTrace.isCutDown(in: newTrace) || isReplaced(item, from: oldTrace, to: newTrace) { return true }
        if item.isWhole { return hasChangedIdleFile(in: item, from: oldTrace, to: newTrace) }
        return oldTrace.written != newTrace.written && !isWrittenByItself(item)
    }

    /// Whether a file has changed in a program's folder, although the program does not normally write that file.
    private func hasChangedIdleFile(in item: LabSurvey.Item, from oldTrace: Trace, to newTrace: Trace) -> Bool
    {
        guard let firstTrace = item.trace else { return false }
        let busyFiles = firstTrace.touched(by: oldTrace).union(firstTrace.openFiles ?? [])
        let untouchedInQuietRuns = churn.motions[item.id]?.untouched ?? firstTrace.names
        let idleFiles = untouchedInQuietRuns.subtracting(busyFiles)
        return !oldTrace.touched(by: newTrace).isDisjoint(with: idleFiles)
    }

    /// Whether an item, or a file in it, was deleted or created again.
    ///
    /// A file does not count if the same happens to it in a lab without a fault.
    private func isReplaced(_ item: LabSurvey.Item, from oldTrace: Trace, to newTrace: Trace) -> Bool {
        let stayingFiles = churn.motions[item.id]?.staying ?? oldTrace.names
        return !oldTrace.replaced(by: newTrace).isDisjoint(with: stayingFiles)
    }

    /// Whether an item is also written in a healthy lab.
    func isWrittenByItself(_ item: LabSurvey.Item) -> Bool {
        churn.motions[item.id] != nil || item.trace?.isOpen == true || hasChangedBeforeFault(item)
    }

    /// Whether an item has changed between the first survey and the fault.
    ///
    /// In that time, the drill's clients write data, and the case runs its preparation and its backup.
    func hasChangedBeforeFault(_ item: LabSurvey.Item) -> Bool {
        guard let trace = item.trace, hasAnswered(for: item, in: beforeFault) else { return false }
        guard let later = beforeFault[item.id]?.trace else { return true }
        // The modification time is preferred, because `written` also changes when a backup makes a hard link.
        if trace.modified != nil { return later.modified != trace.modified }
        return later.written != trace.written
    }

    /// Whether a file or a folder outside the data folders does not have to be restored.
    ///
    /// That is so if it was already gone before the fault. It is also so for a file such as an SSH host key, if the fault
    /// has destroyed the machine. The new machine may have a new identity.
    func excuses(_ item: LabSurvey.Item) -> Bool {
        guard item.isExtra, item.trace != nil else { return false }
        let wasGoneBeforeFault = hasAnswered(for: item, in: beforeFault) && beforeFault[item.id] == nil
        if wasGoneBeforeFault { return true }
        return isDestroyed(item) && item.about["identity"] != nil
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
    func isDestroyed(_ item: LabSurvey.Item) -> Bool { history.destroyed.contains(machine(of: item)) }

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

    /// Whether `traces` lacks an item only because no pod had mounted the item's Kubernetes volume at that moment.
    ///
    /// The survey can read a volume only while it is mounted. The volume was not lost if it has the same UID afterwards.
    private func isBetweenPods(_ item: LabSurvey.Item, in traces: [String: LabSurvey.Item]) -> Bool {
        let about = root(of: item).about
        guard let uid = about["volumeUID"], let claim = about["claim"] else { return false }
        let volumeID = LabSurvey.Item(.volume, "of claim \(claim)", in: item.place).id
        return traces[volumeID] == nil && last[volumeID]?.about["volumeUID"] == uid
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
