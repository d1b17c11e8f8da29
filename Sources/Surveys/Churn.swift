/// What changes by itself in a healthy lab, such as log-ins, leases and counters, and so is not compared.
///
/// It leaves out as little as it can: one column rather than its table, and the rows or files that come and go rather
/// than those that stay beside them.
package struct Churn: Codable, Sendable, Equatable {
    /// What changes by itself in one item.
    struct Changes: Codable, Sendable, Equatable {
        var aspects: Set<Aspect> = []
        /// The rows that have stayed, if others have not.
        var lastingRows: Checksums?
    }

    /// By the id of the item.
    private(set) var changes: [String: Changes] = [:]
    /// For each family in which items come and go, the names of those that have stayed.
    private var lastingNames: [String: Set<String>] = [:]
    /// The ids of the files and folders that are written by themselves, and of those that are even replaced.
    private(set) var written: Set<String> = []
    private(set) var replaced: Set<String> = []
    /// The ids of the files that are written only when their program starts.
    private(set) var writtenAtStart: Set<String> = []
    /// What a boot does to the services.
    package private(set) var boot = BootLosses()

    /// Nothing changes by itself.
    package init() {}

    /// Learns from two readings of a lab to which no harm was done between them.
    package init(from first: LabSurvey, to second: LabSurvey) {
        let (earlier, later) = (first.itemsByID, second.itemsByID)
        let hasLeft = { (item: LabSurvey.Item) in
            later[item.id] == nil && !second.mayLack(item, unlike: first)
        }
        for (family, items) in Dictionary(grouping: first.items, by: \.family)
        where items.contains(where: hasLeft) {
            lastingNames[family] = Set(items.filter { !hasLeft($0) }.map(\.name))
        }
        for (id, old) in earlier {
            guard let new = later[id] else { continue }
            let found = Self.changes(from: old, to: new)
            if found != Changes() { changes[id] = found }
            guard let was = old.trace, let now = new.trace else { continue }
            if was.written != now.written { written.insert(id) }
            if was.isReplaced(by: now) { replaced.insert(id) }
        }
    }

    /// Learns from three readings of a healthy lab: the first, one after clients wrote, and one after a boot.
    ///
    /// A service that is missing after the boot does not change by itself: it is slow, or nothing starts it.
    package init(from first: LabSurvey, running: LabSurvey, booted: LabSurvey) {
        let losses = BootLosses(from: running, to: booted)
        let unstarted = running.items.filter(losses.includes)
        self.init(from: first, to: LabSurvey(joining: [LabSurvey(items: unstarted), booted]))
        boot = losses
        writtenAtStart = written.subtracting(Churn(from: first, to: running).written)
    }

    private static func changes(from old: LabSurvey.Item, to new: LabSurvey.Item) -> Changes {
        var found = Changes(aspects: Set(ItemComparison(old: old, new: new).changes.map(\.aspect)))
        if found.aspects.contains(.fact("content")) { found.aspects.insert(.fact("size")) }
        guard found.aspects.contains(.rows), let oldRows = old.rows, let newRows = new.rows else {
            return found
        }
        found.aspects.remove(.rows)
        let columns = old.columns(changedIn: new)
        var byColumn = found
        byColumn.aspects.formUnion(columns.map(Aspect.column))
        // The first column is mostly the key. If it changes, rows are replaced and not updated.
        if columns.first != old.columns?.first,
            ItemComparison(old: old, new: new, ignoring: byColumn).changes.isEmpty
        {
            return byColumn
        }
        found.lastingRows = oldRows.shared(with: newRows)
        return found
    }

    /// Whether an item is one of those that come and go, or is in such a folder.
    func isPassing(_ item: LabSurvey.Item) -> Bool {
        if lastingNames[item.family]?.contains(item.name) == false { return true }
        guard item.kind.isInFolder, !lastingNames.isEmpty,
            let slash = item.name.lastIndex(of: "/")
        else { return false }
        var folder = item
        (folder.kind, folder.name) = (.folder, String(item.name[..<slash]))
        return isPassing(folder)
    }
}

extension LabSurvey {
    /// Whether an item may be missing only because something could not be read that an earlier survey has read.
    func mayLack(_ item: Item, unlike earlier: LabSurvey) -> Bool {
        unread.contains { one in
            one.place == item.place && one.kinds.contains(item.kind)
                && !earlier.unread.contains { ($0.place, $0.what) == (one.place, one.what) }
        }
    }
}
