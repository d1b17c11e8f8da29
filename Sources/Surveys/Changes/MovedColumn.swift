/// Searches another table for the values of a dropped column.
///
/// The column counts as moved only if a join of the two tables gives each row its old value again.
struct MovedColumn {
    /// One way to join the two tables.
    private struct Join {
        /// The join columns in the table that has lost the column.
        let own: Cells
        /// The join columns in the other table.
        let foreign: Cells
    }

    /// The column's own table before the change.
    private let old: LabSurvey.Item
    /// The column's own table after the change.
    private let new: LabSurvey.Item
    private let column: String
    /// The checksum of each old value, by the number that its row has after the change.
    private var valuesByRow: [Int: UInt32] = [:]

    /// Returns nil if the cells are not known, or if the column has fewer than three different values.
    ///
    /// Any column may contain so few values by chance.
    init?(_ column: String, from old: LabSurvey.Item, to new: LabSurvey.Item) {
        let keptColumns = (old.columns ?? []).filter { new.columns?.contains($0) == true }
        // A change may fill empty cells, so a column with empty cells does not help to find a row again.
        let fullColumns = keptColumns.filter { old.values(of: $0)?.values.count == old.count }
        guard let cells = Cells([column], of: old), let oldKeys = Cells(fullColumns, of: old),
            let newKeys = Cells(fullColumns, of: new)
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
        // A table with all the old columns is only a spare copy of the old table.
        let isSpareCopy = old.columns(missingFrom: other).isEmpty
        guard !isSpareCopy else { return false }
        // The first column is usually a new id. It contains all small numbers, so it could match by chance.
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

    /// Returns the ways to join the tables: on any one column of each, or on all columns with the same names.
    private func joins(with other: LabSurvey.Item) -> [Join] {
        let sharedColumns = (new.columns ?? []).filter { other.columns?.contains($0) == true }
        func possibleKeys(of table: LabSurvey.Item) -> [Cells] {
            let singleColumns = (table.columns ?? []).map { [$0] }
            return (singleColumns + [sharedColumns]).compactMap { Cells($0, of: table) }
        }
        let foreignKeys = possibleKeys(of: other)
        return possibleKeys(of: new).flatMap { own in
            foreignKeys.map { foreign in Join(own: own, foreign: foreign) }
        }
    }

    /// Whether the join leads from each row to a row of the other table that has the old value.
    private func findsEachValue(in candidate: Cells, through join: Join) -> Bool {
        guard join.own.isKey || join.foreign.isKey else { return false }
        let keysWithValues = Set(candidate.rows.map { row in [join.foreign[row], candidate[row]] })
        return valuesByRow.allSatisfy { row, value in keysWithValues.contains([join.own[row], value]) }
    }
}
