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
        }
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
        guard [.file, .folder].contains(item.kind), !lastingNames.isEmpty,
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
