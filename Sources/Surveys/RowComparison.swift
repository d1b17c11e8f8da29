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

    /// The rows that still exist, but have other values.
    ///
    /// It is nil if there are none, or if the table is so large that the survey has no checksum of each cell.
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

    /// Compares two lists that have one checksum for each row.
    ///
    /// An updated row has a new checksum. So it looks like one row that is gone and another row that is new.
    init(from oldRows: Checksums, to newRows: Checksums, ignoring churn: Churn.Changes) {
        let lastingRows = churn.lastingRows?.shared(with: oldRows) ?? oldRows
        lost = lastingRows.count(missingFrom: newRows)
        masked = oldRows.values.count - lastingRows.values.count
        gone = max(0, oldRows.values.count - newRows.values.count)
        guard lost > 0, gone == 0, let replacedRows = churn.replacedRows else { return }

        // Some rows differ, but the number of rows has not fallen. That is accepted if quiet runs change rows at random.
        // A quiet run has its own sandbox, in which a row with a counter has another checksum than here. Such a row would
        // look like a different row in each run. So only the checksums that `oldRows` also contains are used.
        let changedInQuietRuns = RowsChangedInQuietRuns(replacedRows.map { $0.shared(with: oldRows) })
        guard changedInQuietRuns.differEachTime else { return }
        let changedCount = oldRows.count(missingFrom: newRows)
        guard let allowance = changedInQuietRuns.allowance(for: changedCount, among: oldRows.values.count)
        else { return }
        lost = 0
        allowances = [allowance]
    }

    /// Compares the rows of an item, cell by cell if the single cells were read.
    ///
    /// It returns nil if the rows were only counted.
    init?(from old: LabSurvey.Item, to new: LabSurvey.Item, ignoring churn: Churn.Changes) {
        guard let oldRows = old.rows, let newRows = new.rows else { return nil }
        self.init(from: oldRows, to: newRows, ignoring: churn)
        // The comparison of single cells is needed only if whole rows differ, or if some rows were left out.
        guard lost > 0 || masked > 0 else { return }
        let comparedColumns = old.columns(comparedDespite: churn)
        guard let changes = TableChanges(from: old, to: new, in: comparedColumns) else { return }
        gone = changes.gone.count
        if lost > 0 { countLostRows(of: old, changes: changes, in: comparedColumns, churn) }
    }

    /// Corrects ``lost`` by comparing single cells, so that cells and rows that change by themselves do not count.
    private mutating func countLostRows(
        of table: LabSurvey.Item, changes: TableChanges, in comparedColumns: [String], _ churn: Churn.Changes
    ) {
        let temporaryRows = Self.temporaryRows(of: table, churn)
        let missingRows = Set(changes.gone).subtracting(temporaryRows)
        var rewrittenRows: Set<Int> = []
        var rewrittenColumns: [String] = []
        for column in comparedColumns {
            let updated = changes.updated[column, default: []].filter { !temporaryRows.contains($0) }
            let rows = unexplainedRows(updated, in: column, of: table, churn)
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
    private mutating func unexplainedRows(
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

/// The rows of a table whose cell in one column has changed in quiet runs, which are runs without a fault.
private struct QuietUpdates {
    /// The table's cells in the columns that identify a row, such as `id`.
    let key: Cells
    let changedRows: RowsChangedInQuietRuns

    /// Returns the updates that quiet runs have made in one column of a table.
    ///
    /// One quiet run may identify the rows by the column `id`, and another by `name`. The result has one element for each
    /// such key.
    static func all(in column: String, of table: LabSurvey.Item, _ churn: Churn.Changes) -> [QuietUpdates] {
        var updatesByKey: [QuietUpdates] = []
        for (updatedColumn, checksumLists) in churn.updatedKeys ?? [:] where updatedColumn.name == column {
            guard let key = Cells(updatedColumn.key, of: table) else { continue }
            updatesByKey.append(
                QuietUpdates(key: key, changedRows: RowsChangedInQuietRuns(Array(checksumLists))))
        }
        return updatesByKey
    }

    func includes(_ row: Int) -> Bool { changedRows.all.contains(key[row]) }

    /// Accepts a number of changed rows if quiet runs change about as many rows at random; otherwise returns nil.
    ///
    /// If the quiet runs always update the same rows, nothing is random, and no other row may change.
    func allowance(for changedCount: Int) -> RowComparison.Allowance? {
        // If quiet runs have updated rows that this table lacks, then the keys differ from one sandbox to the next.
        let keysOfTable = key.rows.map { key[$0] }
        let hasSeenOtherRows = !changedRows.all.isSubset(of: keysOfTable)
        guard changedRows.differEachTime || changedRows.keepGrowing || hasSeenOtherRows else { return nil }
        return changedRows.allowance(for: changedCount, among: key.rows.count)
    }
}

/// The checksums of the rows that have changed in quiet runs.
private struct RowsChangedInQuietRuns {
    /// The number of further rows that may change by chance, which matters if only a few rows change.
    private static let slack = 3

    /// The different sets of changed rows that the surveys have found, the smallest set first.
    private let changedSets: [Set<UInt32>]
    let all: Set<UInt32>

    init(_ checksumLists: [Checksums]) {
        let distinctSets = Set(checksumLists.map { Set($0.values) })
        changedSets = distinctSets.filter { !$0.isEmpty }.sorted { $0.count < $1.count }
        all = Set(changedSets.joined())
    }

    /// Whether quiet runs change different rows each time.
    ///
    /// If they always changed the same rows, a longer run would only add rows: `{a}`, then `{a, b}`. So the rows differ if
    /// a set contains a row that the next larger set lacks: `{a}`, then `{b, c}`.
    var differEachTime: Bool {
        zip(changedSets, changedSets.dropFirst()).contains { smaller, larger in !smaller.isSubset(of: larger)
        }
    }

    /// Whether the set of changed rows has grown at least twice.
    ///
    /// Growing once is not a trend, because a boot or a request may always change the same further row.
    var keepGrowing: Bool { changedSets.count > 2 }

    /// Accepts a number of changed rows if random changes can explain it; otherwise returns nil.
    ///
    /// The limit is about the number of rows that a quiet run would change if it ran twice as long. The limit stays below
    /// the number of all rows, unless a quiet run has changed every row.
    func allowance(for changed: Int, among total: Int) -> RowComparison.Allowance? {
        guard let mostChanged = changedSets.last?.count else { return nil }
        let changedAtRandom = mostChanged - alwaysChangedCount
        let unchanged = max(0, total - mostChanged)
        let rowsThatMayChangeAtRandom = max(1, total - alwaysChangedCount)
        // A second run of the same length would change the same share of the rows that are still unchanged.
        let changedInSecondRun = changedAtRandom * unchanged / rowsThatMayChangeAtRandom
        let highestLimit = max(mostChanged, total - 1)
        let limit = min(mostChanged + changedInSecondRun + Self.slack, highestLimit)
        return changed <= limit ? RowComparison.Allowance(changed: changed, limit: limit) : nil
    }

    /// The number of rows that are in each of the sets of changed rows, and so do not change at random.
    ///
    /// It is 0 if there is only one set, because one set cannot show which rows always change.
    private var alwaysChangedCount: Int {
        guard changedSets.count > 1 else { return 0 }
        return changedSets.reduce(all) { common, changedSet in common.intersection(changedSet) }.count
    }
}
