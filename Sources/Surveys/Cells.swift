/// The checksums of a table's cells in some of its columns.
struct Cells {
    /// The checksum of a cell that is NULL or an empty text.
    ///
    /// `rows.py` gives both this same checksum when it surveys a lab for `drillctl apply`.
    static let null: UInt32 = 0xD202_EF8D
    /// The value of `cells[row]` if `cells` has only one column, and that row's cell is NULL or an empty text.
    static let empty = null &* prime
    private static let prime: UInt32 = 0x0100_0193

    /// The names of the selected columns, which are the columns that were passed to the initializer.
    let columns: [String]
    /// The numbers of all rows of the table.
    let rows: Range<Int>
    /// The checksums of all cells of the table, row by row.
    private let values: [UInt32]
    /// The position of each of ``columns`` among all columns of the table.
    private let offsets: [Int]
    /// The number of all columns of the table.
    private let width: Int

    /// Selects some columns of a table.
    ///
    /// It returns nil if the table lacks one of the columns. It also returns nil for a large table, for which the survey
    /// has no checksum of each cell.
    init?(_ columns: [String], of table: LabSurvey.Item) {
        guard let allColumns = table.columns, !allColumns.isEmpty, let cells = table.cells else { return nil }
        self.columns = columns
        values = cells.values
        width = allColumns.count
        offsets = columns.compactMap(allColumns.firstIndex)
        rows = 0..<cells.values.count / allColumns.count
        guard offsets.count == columns.count else { return nil }
    }

    /// One checksum that combines the cells of a row in all of ``columns``.
    subscript(row: Int) -> UInt32 {
        var checksum: UInt32 = 0
        for offset in offsets {
            let cell = values[row * width + offset]
            checksum = (checksum ^ cell) &* Self.prime
        }
        return checksum
    }

    func checksums(of rows: some Sequence<Int>) -> Checksums {
        Checksums(values: rows.map { self[$0] }.sorted())
    }

    /// Whether the values in ``columns`` are different in each row, so that they can identify a row.
    ///
    /// One row in 1,000 may repeat a checksum, because different values can have the same checksum by chance.
    var isKey: Bool {
        let allowedRepeats = rows.count / 1000
        var seenChecksums: Set<UInt32> = []
        var repeats = 0
        for row in rows {
            if !seenChecksums.insert(self[row]).inserted { repeats += 1 }
            if repeats > allowedRepeats { return false }
        }
        return true
    }

    /// Finds for each of `rows` one of `laterRows` that has the same values in ``columns``.
    ///
    /// The result maps a row's number in this survey to its number in the later survey. Each later row is used at most
    /// once. A row without a match is left out.
    func pair(_ rows: [Int], with laterRows: [Int], of later: Cells) -> [Int: Int] {
        var unusedRowsByChecksum = Dictionary(grouping: laterRows) { later[$0] }
        var pairs: [Int: Int] = [:]
        for row in rows {
            pairs[row] = unusedRowsByChecksum[self[row]]?.popLast()
        }
        return pairs
    }
}

extension LabSurvey.Item {
    /// Returns the columns of this table that are compared.
    ///
    /// A column is left out if `mask` ignores it, or if a migration has dropped it or moved it to another table.
    func columns(comparedDespite mask: Churn.Changes) -> [String] {
        (columns ?? []).filter { column in
            !mask.aspects.contains(.column(column)) && !absentColumns.contains(column)
        }
    }

    /// Returns the names of the columns of this table that are gone in a later survey, or have lost a value there.
    ///
    /// The result is empty if either survey has no checksums of the single cells, as for a large table.
    func columns(changedIn later: Self) -> [String] {
        guard later.cells != nil else { return [] }
        return (columns ?? []).filter { column in
            guard let old = Cells([column], of: self), let new = Cells([column], of: later) else {
                return true
            }
            let keptValues = old.pair(Array(old.rows), with: Array(new.rows), of: new)
            return keptValues.count < old.rows.count
        }
    }
}
