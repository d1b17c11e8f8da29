/// Decides which items the fault or the section has hit, and which changed by themselves.
///
/// An item is "hit" if it was deleted, replaced or overwritten.
struct Impact {
    let history: CaseHistory
    let churn: Churn
    /// The items of the first survey, by their ids.
    let first: [String: LabSurvey.Item]
    /// The items that were traced just before the fault, by their ids.
    let beforeFault: [String: LabSurvey.Item]
    /// The items that were traced just after the fault, by their ids.
    let afterFault: [String: LabSurvey.Item]
    /// The items of the survey after the recovery, by their ids.
    let last: [String: LabSurvey.Item]
    /// The labels of the servers whose files were hit.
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

    /// Whether the case has hit an item of the first survey.
    ///
    /// An item without a trace, such as a table, counts as hit if its server or its database was hit.
    func hasHit(_ item: LabSurvey.Item) -> Bool {
        if item.kind == .server { return hitServers.contains(item.label) || isDestroyed(item) }
        guard let oldTrace = traceBeforeFault(of: item) else {
            guard let parent = serverOrParent(of: item) else { return false }
            return hasHit(parent)
        }
        if wasHitByFault(item) { return true }
        guard let newTrace = last[item.id]?.trace else { return true }
        if isReplaced(item, from: oldTrace, to: newTrace) { return true }
        // Programs write their own files during a recovery, so a write alone does not mean that such a file was hit.
        if item.isWhole { return false }
        if isWrittenByItself(item) { return oldTrace.isCutDown(in: newTrace) }
        return oldTrace.written != newTrace.written
    }

    /// Whether it is certain that the case has hit an item.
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

    /// Whether an item also disappears without a fault, either by itself or at a boot that has happened in this case.
    func alsoDisappearsInQuietRuns(_ item: LabSurvey.Item) -> Bool {
        if churn.isPassing(item) { return true }
        return churn.boot.excuses(item) && hasBooted(under: item)
    }

    /// Returns the parts of an item that are not compared, because they also change without the case.
    func mask(of item: LabSurvey.Item) -> Churn.Changes {
        var mask = churn.changes[item.id] ?? Churn.Changes()
        guard item.isExtra, item.kind == .file else { return mask }
        guard item.trace?.isOpen == true || hasChangedBeforeFault(item) else { return mask }
        // If no quiet run writes the file, then the case's preparation has written it. The survey then does not know
        // which lines the file had at the time of the fault.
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

    /// Whether the fault has left nothing of a file, or less than half of a folder that a program rewrites.
    func wasDestroyed(_ item: LabSurvey.Item, id: String) -> Bool {
        guard let oldTrace = beforeFault[id]?.trace ?? item.trace else { return false }
        let newTrace = afterFault[id]?.trace
        guard oldTrace != newTrace, item.looksLike == nil, wasHitByFault(item) else { return false }
        guard !isDestroyed(item), let newTrace else { return true }
        if let oldCount = item.count, item.kind != .repository {
            let newCount = afterFault[id]?.count ?? 0
            return 2 * newCount < oldCount
        }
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

    /// Whether an item, or a file in it, was deleted or created again, although no quiet run does that.
    private func isReplaced(_ item: LabSurvey.Item, from oldTrace: Trace, to newTrace: Trace) -> Bool {
        let stayingFiles = churn.motions[item.id]?.staying ?? oldTrace.names
        return !oldTrace.replaced(by: newTrace).isDisjoint(with: stayingFiles)
    }

    /// Whether an item is also written in a healthy lab.
    func isWrittenByItself(_ item: LabSurvey.Item) -> Bool {
        churn.motions[item.id] != nil || item.trace?.isOpen == true || hasChangedBeforeFault(item)
    }

    /// Whether the clients, the backup or the case's preparation changed an item after the first survey.
    func hasChangedBeforeFault(_ item: LabSurvey.Item) -> Bool {
        guard let trace = item.trace, hasAnswered(for: item, in: beforeFault) else { return false }
        guard let later = beforeFault[item.id]?.trace else { return true }
        // The modification time is preferred, because `written` also changes when a backup makes a hard link.
        if trace.modified != nil { return later.modified != trace.modified }
        return later.written != trace.written
    }

    /// Whether a file or a folder does not have to be restored.
    ///
    /// That is so if it was gone before the fault, or if it identified a destroyed machine, as an SSH host key does.
    func excuses(_ item: LabSurvey.Item) -> Bool {
        guard item.isExtra, item.trace != nil else { return false }
        let wasGoneBeforeFault = hasAnswered(for: item, in: beforeFault) && beforeFault[item.id] == nil
        if wasGoneBeforeFault { return true }
        return isDestroyed(item) && item.about["identity"] != nil
    }

    /// The ids of the servers and databases that had their data in an `emptyDir`, and are in a new pod now.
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

    /// Returns the top folder, the volume or the database that contains an item, or else the item itself.
    func root(of item: LabSurvey.Item) -> LabSurvey.Item {
        guard let id = item.parentID else { return item }
        return first[id] ?? beforeFault[id] ?? last[id] ?? item
    }

    /// Whether the place of an item could be read when some traces were taken.
    ///
    /// Only then does a missing trace mean that the item was gone.
    func hasAnswered(for item: LabSurvey.Item, in traces: [String: LabSurvey.Item]) -> Bool {
        traces[machineID(of: item)] != nil && !isBetweenPods(item, in: traces)
    }

    /// Whether an item is in a claim that no pod had mounted when the traces were taken, but that kept its volume.
    private func isBetweenPods(_ item: LabSurvey.Item, in traces: [String: LabSurvey.Item]) -> Bool {
        let about = root(of: item).about
        guard let uid = about["volumeUID"], let claim = about["claim"] else { return false }
        let volumeID = LabSurvey.Item(.volume, "of claim \(claim)", in: item.place).id
        return traces[volumeID] == nil && last[volumeID]?.about["volumeUID"] == uid
    }

    /// Returns the newest trace of an item from before the fault.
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
