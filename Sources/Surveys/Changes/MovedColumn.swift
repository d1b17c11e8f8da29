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
        guard let cells = Cells([column], of: old), let rowPairs = Self.pairRows(of: old, with: new) else {
            return nil
        }
        self.old = old
        self.new = new
        self.column = column
        for (oldRow, newRow) in rowPairs where cells[oldRow] != Cells.empty {
            valuesByRow[newRow] = cells[oldRow]
        }
        guard Set(valuesByRow.values).count >= 3 else { return nil }
    }

    /// Returns the number that each row has after the change, by its number before; nil if the cells were not recorded.
    ///
    /// A row is recognized by its values in the columns that the table has kept.
    private static func pairRows(of old: LabSurvey.Item, with new: LabSurvey.Item) -> [Int: Int]? {
        // A change may fill empty cells, so a column that had any cannot identify a row.
        let alwaysFilledColumns = old.columns(sharedWith: new).filter { column in
            old.values(of: column)?.values.count == old.count
        }
        guard let oldKeys = Cells(alwaysFilledColumns, of: old),
            let newKeys = Cells(alwaysFilledColumns, of: new)
        else { return nil }
        // `pair` takes equal rows from the end. So the old rows are reversed, and equal rows keep their order.
        return oldKeys.pair(oldKeys.rows.reversed(), with: Array(newKeys.rows), of: newKeys)
    }

    /// Whether one of the given new columns of another table now contains the dropped column's values.
    func isAmong(_ columns: [String], of other: LabSurvey.Item) -> Bool {
        // If the other table has all columns of the old table, it is a spare copy, and the app does not use it.
        let isSpareCopy = old.columns(missingFrom: other).isEmpty
        guard !isSpareCopy else { return false }
        return columns.contains { name in
            // The first column is usually an id with the values 1, 2, 3 and so on, which could match by chance.
            let isProbablyID = name == other.columns?.first && name != column
            return !isProbablyID && hasMoved(to: name, of: other)
        }
    }

    /// Whether some join with another table gives each row its dropped value back, from the given column of that table.
    private func hasMoved(to otherColumn: String, of other: LabSurvey.Item) -> Bool {
        guard let candidate = Cells([otherColumn], of: other), hasAllValues(candidate) else { return false }
        return joins(with: other).contains { join in findsEachValue(in: candidate, through: join) }
    }

    private func hasAllValues(_ candidate: Cells) -> Bool {
        Set(valuesByRow.values).isSubset(of: candidate.rows.map { candidate[$0] })
    }

    /// Returns the joins to try between the table that has lost the column and the other table.
    private func joins(with other: LabSurvey.Item) -> [Join] {
        let sharedColumns = new.columns(sharedWith: other)
        let sourceKeys = Self.possibleKeys(of: new, sharedColumns: sharedColumns)
        let targetKeys = Self.possibleKeys(of: other, sharedColumns: sharedColumns)
        return sourceKeys.flatMap { sourceKey in
            targetKeys.map { targetKey in Join(sourceKey: sourceKey, targetKey: targetKey) }
        }
    }

    /// Returns the cells on which a table could be joined: each column alone, and then all `sharedColumns` together.
    private static func possibleKeys(of table: LabSurvey.Item, sharedColumns: [String]) -> [Cells] {
        let singleColumns = (table.columns ?? []).map { [$0] }
        return (singleColumns + [sharedColumns]).compactMap { Cells($0, of: table) }
    }

    /// Whether a join gives each row its dropped value back, from the column `candidate` of the other table.
    ///
    /// For example, `users.city` is dropped, and the user with the id 7 had the city `Oslo`. For a join of `users.id` with
    /// `addresses.user`, the table `addresses` must then have a row with 7 in `user` and `Oslo` in `candidate`.
    private func findsEachValue(in candidate: Cells, through join: Join) -> Bool {
        // If the join columns repeat their values in both tables, rows could match by chance.
        guard join.sourceKey.isKey || join.targetKey.isKey else { return false }
        let keysWithValues = Set(candidate.rows.map { row in [join.targetKey[row], candidate[row]] })
        return valuesByRow.allSatisfy { row, value in keysWithValues.contains([join.sourceKey[row], value]) }
    }
}
