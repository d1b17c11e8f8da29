/// Searches another table for the values of a dropped column.
///
/// The column counts as moved only if a join of the two tables gives each row its old value again.
struct MovedColumn {
    /// The columns by which a row of one table is matched with a row of another table, as in an SQL `JOIN`.
    private struct Join {
        /// The join columns in the table that has lost the column.
        let sourceKey: Cells
        /// The join columns in the other table.
        let targetKey: Cells
    }

    /// The table that has lost the column, as it was before the change.
    private let old: LabSurvey.Item
    /// The table that has lost the column, as it is after the change.
    private let new: LabSurvey.Item
    private let column: String
    /// The checksum of each non-empty value of the dropped column, by the number of its row in ``new``.
    private var valuesByRow: [Int: UInt32] = [:]

    /// Collects the values of the dropped column, and finds the row of each value in the table after the change.
    ///
    /// Returns nil if the survey has not recorded the cells. It also returns nil if the column has fewer than three
    /// different values, because an unrelated column could contain one or two values by chance.
    init?(_ column: String, from old: LabSurvey.Item, to new: LabSurvey.Item) {
        let keptColumns = (old.columns ?? []).filter { new.columns?.contains($0) == true }
        // An old row is recognized in the new table by the cells that it has kept. A change may fill empty cells, so only
        // the columns without empty cells are used for that.
        let alwaysFilledColumns = keptColumns.filter { old.values(of: $0)?.values.count == old.count }
        guard let cells = Cells([column], of: old), let oldKeys = Cells(alwaysFilledColumns, of: old),
            let newKeys = Cells(alwaysFilledColumns, of: new)
        else { return nil }
        self.old = old
        self.new = new
        self.column = column
        let rowPairs = oldKeys.pair(oldKeys.rows.reversed(), with: Array(newKeys.rows), of: newKeys)
        for (oldRow, newRow) in rowPairs where cells[oldRow] != Cells.empty {
            valuesByRow[newRow] = cells[oldRow]
        }
        guard Set(valuesByRow.values).count > 2 else { return nil }
    }

    /// Whether one of the given new columns of another table now contains the dropped column's values.
    func isAmong(_ columns: [String], of other: LabSurvey.Item) -> Bool {
        // If the other table has all columns of the old table, it is a spare copy, and the app does not use it.
        let isSpareCopy = old.columns(missingFrom: other).isEmpty
        guard !isSpareCopy else { return false }
        // The first column of a table is usually an id with the values 1, 2, 3 and so on. It could contain the old values
        // by chance. So it is tried only if it has the name of the dropped column.
        let candidates = columns.filter { $0 != other.columns?.first || $0 == column }
        for name in candidates {
            guard let candidate = Cells([name], of: other), hasAllValues(candidate) else { continue }
            if joins(with: other).contains(where: { findsEachValue(in: candidate, through: $0) }) {
                return true
            }
        }
        return false
    }

    private func hasAllValues(_ candidate: Cells) -> Bool {
        Set(valuesByRow.values).isSubset(of: candidate.rows.map { candidate[$0] })
    }

    /// Returns the joins to try between the table that has lost the column and the other table.
    ///
    /// Each side of a join is either a single column, or all columns whose names occur in both tables.
    private func joins(with other: LabSurvey.Item) -> [Join] {
        let sharedColumns = (new.columns ?? []).filter { other.columns?.contains($0) == true }
        func possibleKeys(of table: LabSurvey.Item) -> [Cells] {
            let singleColumns = (table.columns ?? []).map { [$0] }
            return (singleColumns + [sharedColumns]).compactMap { Cells($0, of: table) }
        }
        let targetKeys = possibleKeys(of: other)
        return possibleKeys(of: new).flatMap { sourceKey in
            targetKeys.map { targetKey in Join(sourceKey: sourceKey, targetKey: targetKey) }
        }
    }

    /// Whether the join matches each row with a row of the other table that has the row's old value in `candidate`.
    private func findsEachValue(in candidate: Cells, through join: Join) -> Bool {
        // If the join columns repeat their values in both tables, rows could match by chance.
        guard join.sourceKey.isKey || join.targetKey.isKey else { return false }
        let keysWithValues = Set(candidate.rows.map { row in [join.targetKey[row], candidate[row]] })
        return valuesByRow.allSatisfy { row, value in keysWithValues.contains([join.sourceKey[row], value]) }
    }
}
