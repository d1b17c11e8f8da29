/// Describes how a change has altered a table's columns, and where it has moved rows or values.
struct AlteredTable: Sendable {
    let old: LabSurvey.Item
    /// The later table with the old names of its columns, and with the rows that have moved to new partitions.
    private(set) var new: LabSurvey.Item
    /// The new name of each renamed column, and the new table of each moved one.
    private(set) var renamed: [String: String] = [:], moved: [String: String] = [:]
    private(set) var dropped: [String] = [], added: [String]
    /// How many of its rows each new partition has taken.
    private(set) var movedRows: [String: Int] = [:]

    /// - Parameter others: The other tables after the change, each with the columns that it did not have before.
    init(
        from old: LabSurvey.Item, to new: LabSurvey.Item,
        beside others: [(table: LabSurvey.Item, columns: [String])]
    ) {
        self.old = old
        self.new = new
        added = new.columns(missingFrom: old)
        for column in old.columns(missingFrom: new) where new.columns != nil {
            if let index = added.firstIndex(where: { isRenamed(column, to: $0) }) {
                renamed[column] = added.remove(at: index)
            } else if let values = MovedColumn(column, from: old, to: new),
                let home = others.first(where: { values.isAmong($0.columns, of: $0.table) })
            {
                moved[column] = home.table.name
            } else {
                dropped.append(column)
            }
        }
        let oldNames = Dictionary(uniqueKeysWithValues: renamed.map { ($1, $0) })
        self.new.columns = new.columns?.map { oldNames[$0] ?? $0 }
        for other in others where other.columns == old.columns && isPartition(other.table) {
            takeRowsBack(from: other.table)
        }
    }

    /// The columns that an insert could leave out before, and must fill now.
    var newlyRequired: [String] {
        let before = (old.requiredColumns ?? []).map { renamed[$0] ?? $0 }
        return (new.requiredColumns ?? []).filter { !before.contains($0) }
    }

    /// Whether its old rows cannot be found again: each has another checksum, and single cells are not known.
    var isOnlyCounted: Bool {
        old.count ?? 0 > 0 && new.count != nil && old.columns != new.columns
            && (old.cells == nil || new.cells == nil) && new.about["rows"] == nil
    }

    private func isRenamed(_ column: String, to name: String) -> Bool {
        guard let from = old.columns?.firstIndex(of: column), let to = new.columns?.firstIndex(of: name)
        else {
            return false
        }
        if let id = old.columnIDs?[from], id == new.columnIDs?[to] { return true }
        guard let was = old.values(of: column), let now = new.values(of: name) else {
            return from == to && old.rows != nil && old.rows == new.rows
        }
        guard was.values.isEmpty else { return 2 * was.shared(with: now).values.count > was.values.count }
        // An empty column is known only by its place. The last one may have been dropped, and another one added.
        let isBeforeOldColumn = new.columns?[to...].contains { old.columns?.contains($0) == true } == true
        return old.columnIDs == nil && from == to && isBeforeOldColumn
    }

    /// Whether the queries that found its rows also find those of another table.
    ///
    /// They do not find those of an archive.
    private func isPartition(_ other: LabSurvey.Item) -> Bool {
        other.parentID == new.parentID
            && other.partitionOf?.contains(new.partitionOf?.last ?? new.name) == true
    }

    /// Adds the rows that have moved to a partition back to ``new``, so that they do not count as lost.
    private mutating func takeRowsBack(from other: LabSurvey.Item) {
        guard new.count ?? 0 < old.count ?? 0, let was = old.rows, let there = other.rows else { return }
        let taken = was.split(by: new.rows ?? Checksums(values: [])).missing.shared(with: there).values.count
        guard taken > 0, new.columns == nil || new.columns == other.columns else { return }
        movedRows[other.name] = taken
        new.count = (new.count ?? 0) + taken
        new.rows = Checksums(values: ((new.rows?.values ?? []) + there.values).sorted())
        new.cells = other.cells.flatMap { more in new.cells.map { Checksums(values: $0.values + more.values) }
        }
    }
}

extension LabSurvey.Item {
    func columns(missingFrom other: Self?) -> [String] {
        (columns ?? []).filter { other?.columns?.contains($0) != true }
    }

    /// The cells of a column that are not empty; nil if its cells are not known.
    func values(of column: String) -> Checksums? {
        Cells([column], of: self).map { cells in
            cells.checksums(of: cells.rows.filter { cells[$0] != Cells.empty })
        }
    }
}
