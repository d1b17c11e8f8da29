/// The events of a case between its two surveys.
package struct CaseHistory: Codable, Sendable {
    /// The traces of the files after the backup, just before the fault, and once the fault was confirmed.
    ///
    /// Each has the
    /// machines that have answered.
    package var afterBackup = LabSurvey(), beforeFault = LabSurvey(), afterFault = LabSurvey()
    /// The machines whose disks the fault has destroyed.
    package var destroyed: Set<String> = []
    /// Whether the backup has run again since the recovery, and may have rotated older ones away.
    package var isBackedUpAgain = false

    package init() {}
}

/// Decides which items the fault or the section has hit, and which changed by themselves.
struct Impact {
    let history: CaseHistory
    let churn: Churn
    /// The items of each survey, by their ids.
    let first, beforeFault, afterFault, last: [String: LabSurvey.Item]
    /// The labels of the servers whose files were hit.
    private var servers: Set<String> = []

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
        servers = Set(first.values.filter { $0.isWhole && hasHit($0) }.compactMap(\.server))
    }

    /// Whether an item of the first survey was deleted, replaced or overwritten, or is in something that was.
    func hasHit(_ item: LabSurvey.Item) -> Bool {
        if item.kind == .server { return servers.contains(item.label) || isDestroyed(item) }
        guard let origin = origin(of: item) else {
            return (item.server ?? item.parentID).flatMap { first[$0] }.map(hasHit) == true
        }
        guard !wasHitByFault(item), let now = last[item.id]?.trace, !isReplaced(item, from: origin, to: now)
        else { return true }
        // During a recovery, programs run and write their own files.
        return !item.isWhole
            && (isWrittenByItself(item) ? origin.isCutDown(in: now) : origin.written != now.written)
    }

    /// Whether it is sure that the case has touched an item; a section lasts so long that a periodic job may have.
    func isSurelyHit(_ item: LabSurvey.Item) -> Bool {
        if item.kind == .server { return hasHit(item) }
        return wasHitByFault(item)
            || item.trace == nil
                && (item.server ?? item.parentID).flatMap { first[$0] }.map(isSurelyHit) == true
    }

    /// Whether the folder around an item is gone, and is reported in its place; that of a cache would only warn.
    func isGoneWithItsFolder(_ item: LabSurvey.Item) -> Bool {
        guard let id = item.folderID, last[id] == nil, let folder = first[id] else { return false }
        return folder.looksLike == nil
    }

    /// The parts of an item that are not compared, because they also change without the case.
    func mask(of item: LabSurvey.Item) -> Churn.Changes {
        var mask = churn.changes[item.id] ?? .init()
        guard item.isExtra, item.kind == .file, item.trace?.isOpen == true || hasChangedBeforeFault(item)
        else { return mask }
        // If no quiet run writes it, then a preparation has, and it is not known which lines were there at the fault.
        let isUnknown = churn.isMeasured == true && !mask.aspects.contains(.content)
        if isUnknown || origin(of: item)?.written == last[item.id]?.trace?.written {
            mask.aspects.insert(.lines)
        }
        mask.aspects.formUnion([.content, .fact("size"), .fact("target"), .rows])
        return mask
    }

    /// Whether the fault has left nothing of a file, or less than half of a folder that a program rewrites.
    func wasDestroyed(_ item: LabSurvey.Item, id: String) -> Bool {
        guard let origin = beforeFault[id]?.trace ?? item.trace, origin != afterFault[id]?.trace,
            item.looksLike == nil,
            wasHitByFault(item)
        else { return false }
        guard !isDestroyed(item), let now = afterFault[id]?.trace else { return true }
        if let count = item.count, item.kind != .repository {
            return 2 * (afterFault[id]?.count ?? 0) < count
        }
        return origin.files.map { 2 * origin.replaced(by: now).count > $0.count } ?? true
    }

    /// Whether the fault deleted, replaced or overwrote the item before the section began.
    private func wasHitByFault(_ item: LabSurvey.Item) -> Bool {
        guard !isDestroyed(item) else { return true }
        guard let origin = origin(of: item), hasAnswered(for: item, in: afterFault) else { return false }
        guard let now = afterFault[item.id]?.trace, !origin.isCutDown(in: now),
            !isReplaced(item, from: origin, to: now)
        else { return true }
        guard item.isWhole else { return origin.written != now.written && !isWrittenByItself(item) }
        guard let first = item.trace else { return false }
        let busy = first.touched(by: origin).union(first.openFiles ?? [])
        let still = (churn.motions[item.id]?.untouched ?? first.names).subtracting(busy)
        return !origin.touched(by: now).isDisjoint(with: still)
    }

    /// Whether it, or a file in it, was deleted or made again, which did not happen in a quiet run.
    private func isReplaced(_ item: LabSurvey.Item, from origin: Trace, to now: Trace) -> Bool {
        !origin.replaced(by: now).isDisjoint(with: churn.motions[item.id]?.staying ?? origin.names)
    }

    /// Whether it is written in a healthy lab too.
    func isWrittenByItself(_ item: LabSurvey.Item) -> Bool {
        churn.motions[item.id] != nil || item.trace?.isOpen == true || hasChangedBeforeFault(item)
    }

    /// Whether the clients, the backup or a preparation have changed it, so that the first survey is out of date.
    func hasChangedBeforeFault(_ item: LabSurvey.Item) -> Bool {
        guard let trace = item.trace, hasAnswered(for: item, in: beforeFault) else { return false }
        guard let later = beforeFault[item.id]?.trace else { return true }
        // A backup that makes a hard link to a file has not changed it.
        return trace.modified == nil ? later.written != trace.written : later.modified != trace.modified
    }

    /// Whether it need not come back: it was gone before the fault, or is the identity of a destroyed machine.
    func excuses(_ item: LabSurvey.Item) -> Bool {
        guard item.isExtra, item.trace != nil else { return false }
        return (hasAnswered(for: item, in: beforeFault) && beforeFault[item.id] == nil)
            || (isDestroyed(item) && item.about["identity"] != nil)
    }

    /// The ids of the servers and databases that had their data in an `emptyDir`, and are in a new pod now.
    var endedWithTheirPods: Set<String> {
        let ended = first.filter { id, old in
            guard let pod = old.about["endsWithPod"], let new = last[id] else { return false }
            return new.about["endsWithPod"] != pod && new.doubt == nil
        }
        return Set(ended.keys)
    }

    /// How many Git repositories have more commits than at first.
    var grownRepositories: Int {
        first.count { id, old in old.kind == .repository && last[id]?.count ?? 0 > old.count ?? 0 }
    }

    /// The folders and contents of the files that the first survey did not have.
    var newContents: Set<[String?]> {
        Set(
            last.values.filter { first[$0.id] == nil && $0.facts["size"] != "0" }.map {
                [$0.family, $0.facts["content"]]
            })
    }

    func isDestroyed(_ item: LabSurvey.Item) -> Bool { history.destroyed.contains(machine(of: item)) }

    /// Whether the machine of an item has booted between the two surveys.
    func hasBooted(under item: LabSurvey.Item) -> Bool {
        first[machineID(of: item)]?.about["boot"] != last[machineID(of: item)]?.about["boot"]
    }

    private func origin(of item: LabSurvey.Item) -> Trace? { beforeFault[item.id]?.trace ?? item.trace }

    func root(of item: LabSurvey.Item) -> LabSurvey.Item {
        item.parentID.flatMap { first[$0] ?? beforeFault[$0] ?? last[$0] } ?? item
    }

    private func machine(of item: LabSurvey.Item) -> String { root(of: item).about["machine"] ?? item.place }

    private func machineID(of item: LabSurvey.Item) -> String {
        LabSurvey.Item(.machine, machine(of: item), in: machine(of: item)).id
    }

    func hasAnswered(for item: LabSurvey.Item, in traces: [String: LabSurvey.Item]) -> Bool {
        traces[machineID(of: item)] != nil && !isBetweenPods(item, in: traces)
    }

    /// Whether it is in a claim that no pod had mounted at that time, and that has the same volume in the end.
    private func isBetweenPods(_ item: LabSurvey.Item, in traces: [String: LabSurvey.Item]) -> Bool {
        let about = root(of: item).about
        guard let uid = about["volumeUID"], let claim = about["claim"] else { return false }
        let id = LabSurvey.Item(.volume, "of claim \(claim)", in: item.place).id
        return traces[id] == nil && last[id]?.about["volumeUID"] == uid
    }
}
