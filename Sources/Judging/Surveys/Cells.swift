/// The checksums of a table's cells in some of its columns.
struct Cells {
    /// The checksum of a NULL cell.
    ///
    /// In a survey for `drillctl apply`, a cell with an empty string has this checksum too.
    static let null: UInt32 = 0xD202_EF8D
    /// The checksum that the subscript returns for a row that consists of a single ``null`` cell.
    ///
    /// It differs from ``null``, because the subscript multiplies by `prime` after each cell.
    static let empty = null &* prime
    private static let prime: UInt32 = 0x0100_0193

    let columns: [String]
    /// The numbers of all rows of the table.
    let rows: Range<Int>
    /// The checksums of all cells of the table, row by row.
    private let values: [UInt32]
    private let columnOffsets: [Int]
    private let tableWidth: Int

    /// Selects some columns of a table.
    ///
    /// It returns nil if the table lacks one of the columns. It also returns nil for a large table, for which the survey
    /// has no checksum of each cell.
    init?(_ columns: [String], of table: LabSurvey.Item) {
        guard let allColumns = table.columns, !allColumns.isEmpty, let cells = table.cells else { return nil }
        self.columns = columns
        values = cells.values
        tableWidth = allColumns.count
        columnOffsets = columns.compactMap(allColumns.firstIndex)
        rows = 0..<cells.values.count / allColumns.count
        guard columnOffsets.count == columns.count else { return nil }
    }

    /// One checksum that combines the cells of a row in all of ``columns``.
    subscript(row: Int) -> UInt32 {
        var checksum: UInt32 = 0
        for offset in columnOffsets {
            let cell = values[row * tableWidth + offset]
            checksum = (checksum ^ cell) &* Self.prime
        }
        return checksum
    }

    /// The checksum that a row has in the only one of ``columns``.
    func only(in row: Int) -> UInt32 { values[row * tableWidth + columnOffsets[0]] }

    func hasOnly(_ checksum: UInt32, in row: Int) -> Bool { only(in: row) == checksum }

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

    /// Pairs each of `rows` with an equal row among `laterRows`.
    ///
    /// Only ``columns`` are compared, and no row is paired twice. The result `[3: 5]` means that row 3 is now row 5.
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
    /// Returns the columns of this table that should be compared.
    ///
    /// It leaves out the columns in `ignored`, and those that a migration has dropped or moved to another table.
    func columns(comparedDespite ignored: Churn.Changes) -> [String] {
        (columns ?? []).filter { column in
            !ignored.aspects.contains(.column(column)) && !absentColumns.contains(column)
        }
    }

    /// Returns the columns in which an old value was overwritten or deleted.
    ///
    /// `later` is the same table in a later survey. A dropped column counts too.
    func columns(changedIn later: Self) -> [String] {
        // A large table has no checksums of single cells, so its columns cannot be compared.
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
