/// The rows of a table that were updated between two surveys, and the rows that are gone.
///
/// Rows are numbered as in the earlier survey.
struct TableChanges {
    /// The old values of the columns that identify a row, such as `id`.
    ///
    /// ``KeySearch`` guesses these columns from the data. If it finds none, all compared columns together are the key.
    let key: Cells
    /// The numbers of the rows whose value has changed, by the name of the column.
    ///
    /// A cell that was empty does not count, because a migration may fill it.
    private(set) var updated: [String: [Int]] = [:]
    let gone: [Int]

    /// Compares some columns of a table in two surveys.
    ///
    /// It returns nil if either survey has no checksums of the cells in these columns, as for a large table.
    init?(from old: LabSurvey.Item, to new: LabSurvey.Item, in columns: [String]) {
        guard var search = KeySearch(from: old, to: new, in: columns) else { return nil }
        search.run()
        // A missing row counts as updated if a new row has the same key. Otherwise it is gone.
        let pairs = search.pairs
        key = search.key
        gone = search.missingRows.filter { pairs[$0] == nil }

        for column in columns {
            let rows = Self.updatedRows(in: column, from: old, to: new, pairs: pairs)
            if !rows.isEmpty { updated[column] = rows }
        }
    }

    private static func updatedRows(
        in column: String, from old: LabSurvey.Item, to new: LabSurvey.Item, pairs: [Int: Int]
    ) -> [Int] {
        guard let oldCells = Cells([column], of: old), let newCells = Cells([column], of: new) else {
            return []
        }
        var rows: [Int] = []
        for (oldRow, newRow) in pairs {
            let oldValue = oldCells[oldRow]
            if oldValue != newCells[newRow], oldValue != Cells.empty { rows.append(oldRow) }
        }
        return rows
    }
}

/// Searches for a key: the columns that identify a row, such as `id`.
///
/// A table may have no primary key. So the best key is the one that pairs the most missing rows with added rows.
private struct KeySearch {
    /// In a smaller table, any column may have unique values by chance, so the key must begin with the first column.
    private static let fewestRowsToFindKey = 5

    private let old: LabSurvey.Item
    private let new: LabSurvey.Item
    private let columns: [String]
    private let oldRowCount: Int
    private let unchangedRowCount: Int
    /// The old rows that have no equal row in the new table.
    let missingRows: [Int]
    /// The new rows that have no equal row in the old table.
    private let addedRows: [Int]
    /// The old table's values in the best key columns so far.
    private(set) var key: Cells
    /// Maps each missing row to the added row that has the same ``key``.
    private(set) var pairs: [Int: Int] = [:]

    /// Returns nil if either survey has no checksums of the cells in these columns.
    init?(from old: LabSurvey.Item, to new: LabSurvey.Item, in columns: [String]) {
        guard let oldCells = Cells(columns, of: old), let newCells = Cells(columns, of: new) else {
            return nil
        }
        let unchanged = oldCells.pair(Array(oldCells.rows), with: Array(newCells.rows), of: newCells)
        let unchangedNewRows = Set(unchanged.values)
        self.old = old
        self.new = new
        self.columns = columns
        oldRowCount = oldCells.rows.count
        unchangedRowCount = unchanged.count
        missingRows = oldCells.rows.filter { unchanged[$0] == nil }
        addedRows = newCells.rows.filter { !unchangedNewRows.contains($0) }
        key = oldCells
    }

    mutating func run() {
        for column in columns { adoptKeyIfBetter([column]) }
        for length in 2...3 { adoptKeyIfBetter(Array(columns.prefix(length))) }
        let areRowsStillMissing = pairs.count < missingRows.count
        let couldAllBeUpdated = missingRows.count <= addedRows.count
        if areRowsStillMissing, couldAllBeUpdated { tryUnchangedColumnsAsKey() }
    }

    private mutating func tryUnchangedColumnsAsKey() {
        let changedColumns = old.columns(changedIn: new)
        let unchangedColumns = columns.filter { !changedColumns.contains($0) }
        // Two rows may be equal in all these columns, and the match is then a guess. Allow that only if the change
        // looks like a migration: it has updated over 90% of the rows, and has kept the first column.
        let haveNearlyAllChanged = 10 * unchangedRowCount < oldRowCount
        let hasFirstColumn = unchangedColumns.first == columns.first
        adoptKeyIfBetter(unchangedColumns, mayRepeat: hasFirstColumn && haveNearlyAllChanged)
    }

    private mutating func adoptKeyIfBetter(_ names: [String], mayRepeat: Bool = false) {
        let canFindMoreRows = pairs.count < min(missingRows.count, addedRows.count)
        guard canFindMoreRows, isPlausibleKey(names) else { return }
        guard let oldKey = Cells(names, of: old), let newKey = Cells(names, of: new) else { return }
        guard mayRepeat || oldKey.isKey else { return }
        let candidatePairs = oldKey.pair(missingRows, with: addedRows, of: newKey)
        if candidatePairs.count > pairs.count {
            key = oldKey
            pairs = candidatePairs
        }
    }

    private func isPlausibleKey(_ names: [String]) -> Bool {
        guard !names.isEmpty else { return false }
        return oldRowCount >= Self.fewestRowsToFindKey || names.first == columns.first
    }
}
