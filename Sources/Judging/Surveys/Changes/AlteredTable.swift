/// A table that is new or has new columns.
///
/// Data from another table may have moved into it.
struct GrownTable {
    let table: LabSurvey.Item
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

    init(from old: LabSurvey.Item, to new: LabSurvey.Item, beside others: [GrownTable]) {
        self.old = old
        self.new = new
        added = new.columns(missingFrom: old)
        // If the later survey has not read the columns, none of them is known to be missing.
        let missingColumns = new.columns == nil ? [] : old.columns(missingFrom: new)
        for column in missingColumns { classify(missingColumn: column, beside: others) }
        restoreOldColumnNames()
        for other in others {
            let isNewPartition = other.newColumns == old.columns && isPartition(other.table)
            if isNewPartition { takeRowsBack(from: other.table) }
        }
    }

    /// The columns that an `INSERT` must fill after the change, but did not have to fill before.
    var newlyRequired: [String] {
        let requiredBefore = (old.requiredColumns ?? []).map { renamed[$0] ?? $0 }
        return (new.requiredColumns ?? []).filter { !requiredBefore.contains($0) }
    }

    /// Whether the rows can only be counted, and not compared.
    ///
    /// This happens when a large table gains or loses a column. Every row then has a new checksum, and the survey has no
    /// checksums of single cells.
    var isOnlyCounted: Bool {
        guard (old.count ?? 0) > 0, new.count != nil, old.columns != new.columns else { return false }
        let areCellsUnknown = old.cells == nil || new.cells == nil
        // The survey can sometimes compute a large table's row checksums from only the old columns.
        let hasComparableChecksums = new.about["rows"] != nil
        return areCellsUnknown && !hasComparableChecksums
    }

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

    private func isRenamed(_ oldName: String, to newName: String) -> Bool {
        guard let oldIndex = old.columns?.firstIndex(of: oldName),
            let newIndex = new.columns?.firstIndex(of: newName)
        else { return false }
        // The database server gives each column an id, which stays when the column is renamed.
        if let id = old.columnIDs?[oldIndex], id == new.columnIDs?[newIndex] { return true }

        guard let oldValues = old.values(of: oldName), let newValues = new.values(of: newName) else {
            // The table is too large for the survey to record each cell, so compare whole rows.
            return oldIndex == newIndex && areAllRowsUnchanged
        }
        // An empty column has no values to compare, so only its position can show a rename.
        if oldValues.values.isEmpty { return oldIndex == newIndex && positionShowsRename(at: newIndex) }
        let keptCount = oldValues.shared(with: newValues).values.count
        let hasKeptMostValues = 2 * keptCount > oldValues.values.count
        return hasKeptMostValues
    }

    private var areAllRowsUnchanged: Bool { old.rows != nil && old.rows == new.rows }

    /// Whether the new column at `index` must be a renamed column, because an old column comes after it.
    ///
    /// A database adds new columns at the end. So if `(fax, id)` becomes `(email, id)`, then `fax` was renamed. If
    /// `(id, fax)` becomes `(id, email)`, then `fax` may have been dropped.
    private func positionShowsRename(at index: Int) -> Bool {
        // Column ids show a rename for certain. So guess from the order of the columns only if there are no ids.
        guard old.columnIDs == nil, let oldColumns = old.columns, let newColumns = new.columns else {
            return false
        }
        let isFollowedByOldColumn = newColumns[index...].contains { oldColumns.contains($0) }
        return isFollowedByOldColumn
    }

    /// The app's queries still find rows in a partition, but not in a separate table such as an archive.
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
        let hasOtherColumns = new.columns != nil && new.columns != partition.columns
        guard movedCount > 0, !hasOtherColumns else { return }

        movedRows[partition.name] = movedCount
        new.count = (new.count ?? 0) + movedCount
        new.rows = Checksums(values: (remainingRows.values + partitionRows.values).sorted())
        new.cells = cells(followedByThoseOf: partition)
    }

    private func cells(followedByThoseOf partition: LabSurvey.Item) -> Checksums? {
        guard let ownCells = new.cells, let partitionCells = partition.cells else { return nil }
        return Checksums(values: ownCells.values + partitionCells.values)
    }
}

extension LabSurvey.Item {
    func columns(missingFrom other: Self?) -> [String] {
        (columns ?? []).filter { other?.columns?.contains($0) != true }
    }

    func columns(sharedWith other: Self) -> [String] {
        (columns ?? []).filter { other.columns?.contains($0) == true }
    }

    /// Returns the checksums of the non-empty cells in a column, or nil if the survey did not record the cells.
    func values(of column: String) -> Checksums? {
        guard let cells = Cells([column], of: self) else { return nil }
        let filledRows = cells.rows.filter { cells[$0] != Cells.empty }
        return cells.checksums(of: filledRows)
    }
}
