/// A table that is new or has new columns, so that data from another table may have moved into it.
struct GrownTable {
    let table: LabSurvey.Item
    /// The columns that the table did not have before the change.
    let newColumns: [String]
}

/// Describes how a change has altered a table's columns, and where it has moved rows or values.
struct AlteredTable: Sendable {
    let old: LabSurvey.Item
    /// The table after the change, prepared for a comparison with ``old``.
    ///
    /// Each renamed column has its old name here. Rows that have moved to a partition are added back.
    private(set) var new: LabSurvey.Item
    /// The new name of each renamed column, by its old name.
    private(set) var renamed: [String: String] = [:]
    /// For each column that has moved to another table, the name of that table.
    private(set) var moved: [String: String] = [:]
    private(set) var dropped: [String] = []
    private(set) var added: [String]
    /// The number of rows that have moved to each new partition, by the partition's name.
    private(set) var movedRows: [String: Int] = [:]

    /// - Parameter others: The other tables to which columns or rows may have moved.
    init(from old: LabSurvey.Item, to new: LabSurvey.Item, beside others: [GrownTable]) {
        self.old = old
        self.new = new
        added = new.columns(missingFrom: old)
        // If the later survey has not read the columns, none of them is known to be missing.
        if new.columns != nil {
            for column in old.columns(missingFrom: new) { classify(missingColumn: column, beside: others) }
        }
        restoreOldColumnNames()
        for other in others where other.newColumns == old.columns && isPartition(other.table) {
            takeRowsBack(from: other.table)
        }
    }

    /// The columns that an `INSERT` must fill after the change, but did not have to fill before.
    var newlyRequired: [String] {
        let requiredBefore = (old.requiredColumns ?? []).map { renamed[$0] ?? $0 }
        return (new.requiredColumns ?? []).filter { !requiredBefore.contains($0) }
    }

    /// Whether the change has altered the columns of a table that is too large for a comparison of its rows.
    ///
    /// A row's checksum covers all columns, so it changes when a column is added or dropped. Only single cells can then
    /// be compared, but a survey records no cells of a large table. The exception is a table with `about["rows"]`: the
    /// survey has then given each unchanged row its old checksum again.
    var isOnlyCounted: Bool {
        guard (old.count ?? 0) > 0, new.count != nil, old.columns != new.columns else { return false }
        let areCellsUnknown = old.cells == nil || new.cells == nil
        return areCellsUnknown && new.about["rows"] == nil
    }

    /// Decides whether a column was renamed, moved to another table, or dropped.
    private mutating func classify(missingColumn column: String, beside others: [GrownTable]) {
        if let index = added.firstIndex(where: { isRenamed(column, to: $0) }) {
            renamed[column] = added.remove(at: index)
        } else if let search = MovedColumn(column, from: old, to: new),
            let destination = others.first(where: { search.isAmong($0.newColumns, of: $0.table) })
        {
            moved[column] = destination.table.name
        } else {
            dropped.append(column)
        }
    }

    private mutating func restoreOldColumnNames() {
        var oldNames: [String: String] = [:]
        for (oldName, newName) in renamed { oldNames[newName] = oldName }
        new.columns = new.columns?.map { oldNames[$0] ?? $0 }
    }

    /// Whether the change has renamed the column `oldName` to `newName`.
    ///
    /// The best sign is that the server gives both columns the same id. The next is that most old values are in the new
    /// column. The column's position decides only if there are no values to compare.
    private func isRenamed(_ oldName: String, to newName: String) -> Bool {
        guard let oldColumns = old.columns, let oldIndex = oldColumns.firstIndex(of: oldName),
            let newColumns = new.columns, let newIndex = newColumns.firstIndex(of: newName)
        else { return false }
        if let id = old.columnIDs?[oldIndex], id == new.columnIDs?[newIndex] { return true }

        let hasSamePosition = oldIndex == newIndex
        guard let oldValues = old.values(of: oldName), let newValues = new.values(of: newName) else {
            // The table is too large for single cells. If no row has changed, only the name can be new.
            return hasSamePosition && old.rows != nil && old.rows == new.rows
        }
        if !oldValues.values.isEmpty {
            let keptCount = oldValues.shared(with: newValues).values.count
            return 2 * keptCount > oldValues.values.count
        }
        // An empty column has no values to compare, so only its position is left. A column that is dropped from the end
        // and a column that is appended also share a position. So an old column must follow the new one.
        let isBeforeOldColumn = newColumns[newIndex...].contains { oldColumns.contains($0) }
        return old.columnIDs == nil && hasSamePosition && isBeforeOldColumn
    }

    /// Whether the other table is a partition of this table, or of the partitioned table that this table belongs to.
    ///
    /// Rows that move to a partition are not lost, because the app's queries still find them. That is not true for rows
    /// that move to a separate table, such as an archive.
    private func isPartition(_ other: LabSurvey.Item) -> Bool {
        let topmostTable = new.partitionOf?.last ?? new.name
        return other.parentID == new.parentID && other.partitionOf?.contains(topmostTable) == true
    }

    /// Adds the rows that have moved to a partition back to ``new``, so that they do not count as lost.
    private mutating func takeRowsBack(from partition: LabSurvey.Item) {
        let hasFewerRows = (new.count ?? 0) < (old.count ?? 0)
        guard hasFewerRows, let oldRows = old.rows, let partitionRows = partition.rows else { return }
        let remainingRows = new.rows ?? Checksums(values: [])
        let missingRows = oldRows.split(by: remainingRows).missing
        let movedCount = missingRows.shared(with: partitionRows).values.count
        guard movedCount > 0, new.columns == nil || new.columns == partition.columns else { return }

        movedRows[partition.name] = movedCount
        new.count = (new.count ?? 0) + movedCount
        new.rows = Checksums(values: (remainingRows.values + partitionRows.values).sorted())
        if let remainingCells = new.cells, let partitionCells = partition.cells {
            new.cells = Checksums(values: remainingCells.values + partitionCells.values)
        } else {
            new.cells = nil
        }
    }
}

extension LabSurvey.Item {
    /// Returns the columns of this table that the other table does not have.
    func columns(missingFrom other: Self?) -> [String] {
        (columns ?? []).filter { other?.columns?.contains($0) != true }
    }

    /// Returns the checksums of the non-empty cells in a column, or nil if the survey did not record the cells.
    func values(of column: String) -> Checksums? {
        guard let cells = Cells([column], of: self) else { return nil }
        let filledRows = cells.rows.filter { cells[$0] != Cells.empty }
        return cells.checksums(of: filledRows)
    }
}
