/// Searches another table for the values of a dropped column.
///
/// For example, `users.city` has moved to `addresses` if a join still finds the city of each user.
struct MovedColumn {
    private struct Join {
        let sourceKey: Cells
        let targetKey: Cells
    }

    private let old: LabSurvey.Item
    private let new: LabSurvey.Item
    private let column: String
    /// For each row number in ``new``, the checksum of the value that this row used to have in the dropped column.
    ///
    /// A row is left out if its cell was empty.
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

    /// Maps the row numbers in `old` to the row numbers in `new`.
    ///
    /// Returns nil if a survey has not recorded the cells.
    private static func pairRows(of old: LabSurvey.Item, with new: LabSurvey.Item) -> [Int: Int]? {
        // A row is recognized by its values in the columns that both versions of the table have. A migration may fill
        // an empty cell, and the row would then not be recognized. So use only the columns without empty cells.
        let alwaysFilledColumns = old.columns(sharedWith: new).filter { column in
            let filledCellCount = old.values(of: column)?.values.count
            return filledCellCount == old.count
        }
        guard let oldKeys = Cells(alwaysFilledColumns, of: old),
            let newKeys = Cells(alwaysFilledColumns, of: new)
        else { return nil }
        // Equal rows should keep their order. The new rows are taken from the end, so pass the old rows from the end too.
        return oldKeys.pair(oldKeys.rows.reversed(), with: Array(newKeys.rows), of: newKeys)
    }

    /// Whether the dropped values have moved to one of `columns`, which are new in the table `other`.
    func isAmong(_ columns: [String], of other: LabSurvey.Item) -> Bool {
        // If the other table has all columns of the old table, it is a spare copy, and the app does not use it.
        let isSpareCopy = old.columns(missingFrom: other).isEmpty
        guard !isSpareCopy else { return false }
        return columns.contains { name in
            // The first column is usually an id with the values 1, 2, 3 and so on, which could match by chance.
            let isProbablyID = name == other.columns?.first && name != column
            return !isProbablyID && haveValuesMoved(to: name, of: other)
        }
    }

    private func haveValuesMoved(to otherColumn: String, of other: LabSurvey.Item) -> Bool {
        guard let candidate = Cells([otherColumn], of: other), hasAllValues(candidate) else { return false }
        return joins(with: other).contains { join in findsEachValue(in: candidate, through: join) }
    }

    private func hasAllValues(_ candidate: Cells) -> Bool {
        Set(valuesByRow.values).isSubset(of: candidate.rows.map { candidate[$0] })
    }

    private func joins(with other: LabSurvey.Item) -> [Join] {
        let sharedColumns = new.columns(sharedWith: other)
        let sourceKeys = Self.possibleKeys(of: new, sharedColumns: sharedColumns)
        let targetKeys = Self.possibleKeys(of: other, sharedColumns: sharedColumns)
        return sourceKeys.flatMap { sourceKey in
            targetKeys.map { targetKey in Join(sourceKey: sourceKey, targetKey: targetKey) }
        }
    }

    private static func possibleKeys(of table: LabSurvey.Item, sharedColumns: [String]) -> [Cells] {
        let singleColumns = (table.columns ?? []).map { [$0] }
        return (singleColumns + [sharedColumns]).compactMap { Cells($0, of: table) }
    }

    /// If user 7 had `Oslo` in the dropped column, the other table needs a row with the key 7 and the value `Oslo`.
    private func findsEachValue(in candidate: Cells, through join: Join) -> Bool {
        // One side of the join must have unique values. Otherwise rows could match by chance.
        guard join.sourceKey.isKey || join.targetKey.isKey else { return false }
        let keysWithValues = Set(candidate.rows.map { row in [join.targetKey[row], candidate[row]] })
        return valuesByRow.allSatisfy { row, value in keysWithValues.contains([join.sourceKey[row], value]) }
    }
}
