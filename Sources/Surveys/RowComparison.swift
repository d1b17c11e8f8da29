/// Counts the rows, keys or lines that an item has lost, apart from those that change by themselves.
struct RowComparison {
    /// A number of changed rows that is accepted, because quiet runs change about as many other rows.
    struct Allowance {
        var column: String?
        let changed: Int
        let limit: Int

        func words(for item: LabSurvey.Item) -> String {
            let label = column.map { item.label(of: .column($0)) } ?? item.label
            let members = item.isJSON == true ? "values" : "\(item.kind.member)s"
            return "Quiet runs change different \(members) of `\(label)` each time. "
                + "So up to \(limit) may differ, and this case has changed \(changed). Damage to so few is not noticed."
        }
    }

    /// The rows of a table that were found again by their key, and have other values.
    struct Rewrite: Sendable, Equatable {
        let rows: Int
        let columns: [String]
        /// The number of other rows of that table that were not found again.
        let missingRows: Int
    }

    /// The rows with other values; nil if there are none, or if the table's single cells were not read.
    private(set) var rewrite: Rewrite?
    /// The number of rows that are gone or different.
    private(set) var lost = 0
    /// The columns in which rows differ; empty if a row is missing.
    private(set) var columns: [String] = []
    /// The number of rows that are gone, including those that also disappear in quiet runs.
    private(set) var gone = 0
    /// The number of rows that are not compared, because quiet runs change them.
    private(set) var masked = 0
    private(set) var allowances: [Allowance] = []

    /// Compares whole rows, where an update looks like one row that is gone and one that is new.
    init(from oldRows: Checksums, to newRows: Checksums, ignoring churn: Churn.Changes) {
        let lastingRows = churn.lastingRows?.shared(with: oldRows) ?? oldRows
        lost = lastingRows.count(missingFrom: newRows)
        masked = oldRows.values.count - lastingRows.values.count
        gone = max(0, oldRows.values.count - newRows.values.count)
        guard lost > 0, gone == 0, let replacedRows = churn.replacedRows else { return }

        // A row with a counter has another checksum in each sandbox, and would look like a different row each time.
        // So only the checksums that this sandbox also has are used.
        let seen = SeenRows(replacedRows.map { $0.shared(with: oldRows) })
        guard seen.differEachTime else { return }
        let changedCount = oldRows.count(missingFrom: newRows)
        guard let allowance = seen.allowance(for: changedCount, among: oldRows.values.count) else { return }
        lost = 0
        allowances = [allowance]
    }

    /// Compares the rows of an item, cell by cell if the single cells were read.
    ///
    /// It returns nil if the rows were only counted.
    init?(from old: LabSurvey.Item, to new: LabSurvey.Item, ignoring churn: Churn.Changes) {
        guard let oldRows = old.rows, let newRows = new.rows else { return nil }
        self.init(from: oldRows, to: newRows, ignoring: churn)
        guard lost > 0 || masked > 0 else { return }
        let comparedColumns = old.columns(comparedDespite: churn)
        guard let changes = TableChanges(from: old, to: new, in: comparedColumns) else { return }
        gone = changes.gone.count
        if lost > 0 { countLostRows(of: old, changes: changes, in: comparedColumns, churn) }
    }

    /// Counts the lost rows again, this time without the cells and rows that change by themselves.
    private mutating func countLostRows(
        of table: LabSurvey.Item, changes: TableChanges, in comparedColumns: [String], _ churn: Churn.Changes
    ) {
        let temporaryRows = Self.temporaryRows(of: table, churn)
        let missingRows = Set(changes.gone).subtracting(temporaryRows)
        var rewrittenRows: Set<Int> = []
        var rewrittenColumns: [String] = []
        for column in comparedColumns {
            let updated = changes.updated[column, default: []].filter { !temporaryRows.contains($0) }
            let rows = unexplained(updated, in: column, of: table, churn)
            if !rows.isEmpty { rewrittenColumns.append(column) }
            rewrittenRows.formUnion(rows)
        }
        if missingRows.isEmpty { columns = rewrittenColumns }
        if !rewrittenRows.isEmpty {
            rewrite = Rewrite(
                rows: rewrittenRows.count, columns: rewrittenColumns, missingRows: missingRows.count)
        }
        lost = min(lost, missingRows.count + rewrittenRows.count)
    }

    /// Returns the numbers of the rows that come and go in quiet runs.
    private static func temporaryRows(of table: LabSurvey.Item, _ churn: Churn.Changes) -> Set<Int> {
        var rows: Set<Int> = []
        for (keyColumns, checksums) in churn.lastingKeys ?? [:] {
            guard let key = Cells(keyColumns, of: table) else { continue }
            let lastingKeys = Set(checksums.values)
            for row in key.rows where !lastingKeys.contains(key[row]) { rows.insert(row) }
        }
        return rows
    }

    /// Returns the updated rows whose cell in one column does not change by itself.
    ///
    /// If quiet runs update about as many other rows, it records an allowance and returns no rows.
    private mutating func unexplained(
        _ updatedRows: [Int], in column: String, of table: LabSurvey.Item, _ churn: Churn.Changes
    ) -> [Int] {
        let quietUpdates = QuietUpdates.all(in: column, of: table, churn)
        let rows = updatedRows.filter { row in
            !quietUpdates.contains { updates in updates.includes(row) }
        }
        guard !rows.isEmpty else { return [] }
        let candidates = quietUpdates.compactMap { $0.allowance(for: updatedRows.count) }
        guard var strictest = candidates.min(by: { $0.limit < $1.limit }) else { return rows }
        strictest.column = column
        allowances.append(strictest)
        return []
    }
}

/// The rows of a table that quiet runs have updated in one column.
private struct QuietUpdates {
    /// The cells by which the quiet runs have recognized the rows.
    let key: Cells
    let seen: SeenRows

    /// Returns one value for each key by which quiet runs have recognized updated rows of a column.
    static func all(in column: String, of table: LabSurvey.Item, _ churn: Churn.Changes) -> [QuietUpdates] {
        var found: [QuietUpdates] = []
        for (updatedColumn, readings) in churn.updatedKeys ?? [:] where updatedColumn.name == column {
            guard let key = Cells(updatedColumn.key, of: table) else { continue }
            found.append(QuietUpdates(key: key, seen: SeenRows(Array(readings))))
        }
        return found
    }

    func includes(_ row: Int) -> Bool { seen.all.contains(key[row]) }

    /// Returns an allowance for some changed rows, unless the quiet runs always update the same rows of this table.
    func allowance(for changedCount: Int) -> RowComparison.Allowance? {
        let keysOfTable = key.rows.map { key[$0] }
        let hasSeenOtherRows = !seen.all.isSubset(of: keysOfTable)
        guard seen.differEachTime || seen.keepGrowing || hasSeenOtherRows else { return nil }
        return seen.allowance(for: changedCount, among: key.rows.count)
    }
}

/// The checksums of the rows that have changed in quiet runs.
private struct SeenRows {
    /// The number of further rows that may change by chance, which matters if only a few rows change.
    private static let slack = 3

    /// The different sets of changed rows that the surveys have found, the smallest set first.
    private let readings: [Set<UInt32>]
    let all: Set<UInt32>

    init(_ found: [Checksums]) {
        let distinctSets = Set(found.map { Set($0.values) })
        readings = distinctSets.filter { !$0.isEmpty }.sorted { $0.count < $1.count }
        all = Set(readings.joined())
    }

    /// Whether quiet runs change different rows each time.
    ///
    /// That is so if a set of changed rows contains a row that the next larger set lacks.
    var differEachTime: Bool {
        zip(readings, readings.dropFirst()).contains { smaller, larger in !smaller.isSubset(of: larger) }
    }

    /// Whether the set of changed rows has grown at least twice.
    ///
    /// Growing once is not a trend, because a boot or a request may always change the same further row.
    var keepGrowing: Bool { readings.count > 2 }

    /// Returns an allowance for some changed rows, or nil if too many rows have changed.
    ///
    /// The limit is the number of rows that random changes would reach in twice the time. It includes all rows only if
    /// a quiet run has changed all of them.
    func allowance(for changed: Int, among total: Int) -> RowComparison.Allowance? {
        guard let mostChanged = readings.last?.count else { return nil }
        let changedAtRandom = mostChanged - alwaysChangedCount
        let unchanged = max(0, total - mostChanged)
        let candidates = max(1, total - alwaysChangedCount)
        // A second run of the same length would change the same share of the rows that are still unchanged.
        let changedInSecondRun = changedAtRandom * unchanged / candidates
        let highestLimit = max(mostChanged, total - 1)
        let limit = min(mostChanged + changedInSecondRun + Self.slack, highestLimit)
        return changed <= limit ? RowComparison.Allowance(changed: changed, limit: limit) : nil
    }

    /// The number of rows that have changed in every reading; 0 if there is only one reading.
    private var alwaysChangedCount: Int {
        guard readings.count > 1 else { return 0 }
        return readings.reduce(all) { common, reading in common.intersection(reading) }.count
    }
}
