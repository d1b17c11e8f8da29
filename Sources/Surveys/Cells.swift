/// The checksums of a table's cells in some of its columns.
struct Cells {
    /// The checksum of NULL and of an empty text, in the surveys around a change (`rows.py`).
    static let null: UInt32 = 0xD202_EF8D
    /// The result of the subscript for an empty cell, if only one column is selected.
    static let empty = null &* prime
    private static let prime: UInt32 = 0x0100_0193

    let columns: [String]
    let rows: Range<Int>
    private let values: [UInt32], offsets: [Int], width: Int

    /// Nil if the table lacks one of the columns, or is too large for its cells to be known.
    init?(_ columns: [String], of table: LabSurvey.Item) {
        guard let all = table.columns, !all.isEmpty, let cells = table.cells else { return nil }
        self.columns = columns
        values = cells.values
        width = all.count
        offsets = columns.compactMap(all.firstIndex)
        rows = 0..<cells.values.count / all.count
        guard offsets.count == columns.count else { return nil }
    }

    /// One checksum for the cells of a row.
    subscript(row: Int) -> UInt32 {
        offsets.reduce(0) { ($0 ^ values[row * width + $1]) &* Self.prime }
    }

    func checksums(of rows: some Sequence<Int>) -> Checksums {
        Checksums(values: rows.map { self[$0] }.sorted())
    }

    /// Whether these columns identify each row.
    ///
    /// One row in 1,000 may repeat a checksum, which happens by chance.
    var isKey: Bool {
        var seen: Set<UInt32> = []
        return rows.allSatisfy { row in
            seen.insert(self[row])
            return row + 1 - seen.count <= rows.count / 1000
        }
    }

    /// Pairs some of its rows with equal ones of a later reading, each at most once.
    func pair(_ rows: [Int], with laterRows: [Int], of later: Cells) -> [Int: Int] {
        var free = Dictionary(grouping: laterRows) { later[$0] }
        return rows.reduce(into: [:]) { pairs, row in pairs[row] = free[self[row]]?.popLast() }
    }
}

/// Which rows of a table were updated between two readings, and which are gone.
///
/// Rows are numbered as in the earlier reading.
struct TableChanges {
    /// With fewer rows, any column may be unique by chance, so a key must begin with the first.
    private static let fewestRowsToFindKey = 5

    /// The earlier cells by which an updated row was recognized; whole rows if none was.
    private(set) var key: Cells
    /// For each column, the rows that have another value in it; a change may fill an empty cell.
    private(set) var updated: [String: [Int]] = [:]
    private(set) var gone: [Int]

    init?(from old: LabSurvey.Item, to new: LabSurvey.Item, in columns: [String]) {
        guard let was = Cells(columns, of: old), let now = Cells(columns, of: new) else { return nil }
        let same = was.pair(Array(was.rows), with: Array(now.rows), of: now)
        let kept = Set(same.values)
        let left = was.rows.filter { same[$0] == nil }
        let came = now.rows.filter { !kept.contains($0) }
        key = was
        gone = left

        // A table need not declare a key. So take the one that finds most rows again.
        var pairs: [Int: Int] = [:]
        func tryKey(_ names: [String], mayRepeat: Bool = false) {
            guard pairs.count < min(left.count, came.count), !names.isEmpty,
                names.first == columns.first || was.rows.count >= Self.fewestRowsToFindKey,
                let was = Cells(names, of: old), let now = Cells(names, of: new), mayRepeat || was.isKey
            else { return }
            let found = was.pair(left, with: came, of: now)
            if found.count > pairs.count {
                key = was
                pairs = found
            }
        }
        for column in columns { tryKey([column]) }
        for length in 2...3 { tryKey(Array(columns.prefix(length))) }
        if pairs.count < left.count, left.count <= came.count {
            let changed = old.columns(changedIn: new)
            let steady = columns.filter { !changed.contains($0) }
            // If nearly all rows have changed, even a key that some of them share leaves more to compare than none.
            tryKey(steady, mayRepeat: steady.first == columns.first && 10 * same.count < was.rows.count)
        }

        gone.removeAll { pairs[$0] != nil }
        for column in columns {
            guard let was = Cells([column], of: old), let now = Cells([column], of: new) else { continue }
            let rows = pairs.compactMap { was[$0] == now[$1] || was[$0] == Cells.empty ? nil : $0 }
            if !rows.isEmpty { updated[column] = rows }
        }
    }
}

extension LabSurvey.Item {
    func columns(comparedDespite mask: Churn.Changes) -> [String] {
        (columns ?? []).filter { !mask.aspects.contains(.column($0)) && !absentColumns.contains($0) }
    }

    /// The columns in which a later reading lacks one of its values; empty if either is too large to tell.
    func columns(changedIn later: Self) -> [String] {
        guard later.cells != nil else { return [] }
        return (columns ?? []).filter { column in
            guard let was = Cells([column], of: self), let now = Cells([column], of: later) else {
                return true
            }
            return was.pair(Array(was.rows), with: Array(now.rows), of: now).count < was.rows.count
        }
    }
}
