/// Counts the rows, keys or lines that an item has lost, apart from those that change by themselves.
struct RowComparison {
    /// A number of changed rows that is accepted, because a lab without a fault changes about as many rows at random.
    struct Allowance {
        /// The column in which the rows have changed; nil if whole rows were compared.
        var column: String?
        let changed: Int
        let limit: Int

        /// Returns the note that tells the user why the changed rows of an item were accepted.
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
    /// The columns in which some rows have other values.
    ///
    /// The list is filled only if no row is missing, and if the table is small enough to be compared cell by cell.
    private(set) var columns: [String] = []
    /// The number of rows that are gone, including those that also disappear in quiet runs.
    private(set) var gone = 0
    /// The number of rows that are not compared, because quiet runs change them.
    private(set) var masked = 0
    private(set) var allowances: [Allowance] = []

    /// Compares two lists that have one checksum for each row.
    ///
    /// An updated row has a new checksum. So it looks like one row that is gone and another row that is new.
    ///
    /// - Parameter churn: The rows that change by themselves, which do not count as lost.
    init(from oldRows: Checksums, to newRows: Checksums, ignoring churn: Churn.Changes) {
        let comparedRows = churn.lastingRows?.shared(with: oldRows) ?? oldRows
        lost = comparedRows.count(missingFrom: newRows)
        masked = oldRows.values.count - comparedRows.values.count
        gone = max(0, oldRows.values.count - newRows.values.count)

        let mayOnlyBeUpdated = lost > 0 && gone == 0
        if mayOnlyBeUpdated, let allowance = Self.allowanceForRandomUpdates(from: oldRows, to: newRows, churn)
        {
            lost = 0
            allowances = [allowance]
        }
    }

    /// Accepts the changed rows if quiet runs change about as many rows at random; otherwise returns nil.
    private static func allowanceForRandomUpdates(
        from oldRows: Checksums, to newRows: Checksums, _ churn: Churn.Changes
    ) -> Allowance? {
        guard let replacedRows = churn.replacedRows else { return nil }
        // Only rows that `oldRows` also contains are used. Otherwise one row with a counter would look like many random
        // rows, because it has another checksum in each quiet run.
        let changedInQuietRuns = RowsChangedInQuietRuns(replacedRows.map { $0.shared(with: oldRows) })
        guard changedInQuietRuns.differEachTime else { return nil }
        let changedCount = oldRows.count(missingFrom: newRows)
        return changedInQuietRuns.allowance(for: changedCount, among: oldRows.values.count)
    }

    /// Compares the rows of an item, or returns nil if the surveys have no checksums of its rows.
    ///
    /// It first compares whole rows. For a small table, it then corrects the counts by comparing single cells.
    init?(from old: LabSurvey.Item, to new: LabSurvey.Item, ignoring churn: Churn.Changes) {
        guard let oldRows = old.rows, let newRows = new.rows else { return nil }
        self.init(from: oldRows, to: newRows, ignoring: churn)
        let hasDifferentRows = lost > 0
        let hasIgnoredRows = masked > 0
        guard hasDifferentRows || hasIgnoredRows else { return }

        let comparedColumns = old.columns(comparedDespite: churn)
        guard let changes = TableChanges(from: old, to: new, in: comparedColumns) else { return }
        gone = changes.gone.count
        if hasDifferentRows { countLostRows(of: old, changes: changes, in: comparedColumns, churn) }
    }

    /// Lowers ``lost`` to the number of rows that are missing or updated, apart from those that change by themselves.
    ///
    /// It also records the updates in ``rewrite``, and their columns in ``columns`` if no row is missing.
    private mutating func countLostRows(
        of table: LabSurvey.Item, changes: TableChanges, in comparedColumns: [String], _ churn: Churn.Changes
    ) {
        let temporaryRows = Self.temporaryRows(of: table, churn)
        let missingCount = Set(changes.gone).subtracting(temporaryRows).count
        let updates = unexplainedUpdates(
            changes, of: table, in: comparedColumns, except: temporaryRows, churn)

        lost = min(lost, missingCount + updates.rows.count)
        if !updates.rows.isEmpty {
            rewrite = Rewrite(rows: updates.rows.count, columns: updates.columns, missingRows: missingCount)
        }
        if missingCount == 0 { columns = updates.columns }
    }

    /// Returns the rows and the columns of all updated cells that quiet runs do not explain.
    ///
    /// - Parameter temporaryRows: The numbers of the rows that come and go by themselves.
    private mutating func unexplainedUpdates(
        _ changes: TableChanges, of table: LabSurvey.Item, in comparedColumns: [String],
        except temporaryRows: Set<Int>, _ churn: Churn.Changes
    ) -> (rows: Set<Int>, columns: [String]) {
        var updatedRows: Set<Int> = []
        var updatedColumns: [String] = []
        for column in comparedColumns {
            let candidates = changes.updated[column, default: []].filter { !temporaryRows.contains($0) }
            let rows = unexplainedRows(candidates, in: column, of: table, churn)
            if !rows.isEmpty { updatedColumns.append(column) }
            updatedRows.formUnion(rows)
        }
        return (updatedRows, updatedColumns)
    }

    /// Returns the numbers of the rows that come and go in quiet runs.
    ///
    /// If quiet runs have deleted rows, `churn` lists the keys of the rows that stayed. Every other row counts as temporary.
    private static func temporaryRows(of table: LabSurvey.Item, _ churn: Churn.Changes) -> Set<Int> {
        var rows: Set<Int> = []
        for (keyColumns, checksums) in churn.lastingKeys ?? [:] {
            guard let key = Cells(keyColumns, of: table) else { continue }
            let lastingKeys = Set(checksums.values)
            for row in key.rows where !lastingKeys.contains(key[row]) { rows.insert(row) }
        }
        return rows
    }

    /// Takes the rows in which one column was updated, and returns those that quiet runs do not explain.
    ///
    /// Quiet runs explain a row if they update the same cell. They explain all rows if they update about as many rows at
    /// random, which is then noted in ``allowances``.
    private mutating func unexplainedRows(
        _ updatedRows: [Int], in column: String, of table: LabSurvey.Item, _ churn: Churn.Changes
    ) -> [Int] {
        let quietUpdates = QuietUpdates.all(in: column, of: table, churn)
        let neverUpdatedInQuietRuns = updatedRows.filter { row in
            !quietUpdates.contains { updates in updates.includes(row) }
        }
        guard !neverUpdatedInQuietRuns.isEmpty else { return [] }

        let possibleAllowances = quietUpdates.compactMap { $0.allowance(for: updatedRows.count) }
        guard var strictest = possibleAllowances.min(by: { $0.limit < $1.limit }) else {
            return neverUpdatedInQuietRuns
        }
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
    func allowance(for changedCount: Int) -> RowComparison.Allowance? {
        guard areRandom else { return nil }
        return changedRows.allowance(for: changedCount, among: key.rows.count)
    }

    /// Whether it cannot be predicted which rows a lab without a fault updates.
    private var areRandom: Bool {
        changedRows.differEachTime || changedRows.keepGrowing || includeUnknownRows
    }

    /// Whether quiet runs have updated rows that this table lacks, because each sandbox gives its rows other keys.
    private var includeUnknownRows: Bool {
        let keysOfTable = key.rows.map { key[$0] }
        return !changedRows.all.isSubset(of: keysOfTable)
    }
}

/// The checksums of the rows that have changed in quiet runs.
private struct RowsChangedInQuietRuns {
    /// The number of rows that is added to each limit, because an estimate from only a few changed rows is not exact.
    private static let slack = 3

    /// The different sets of changed rows that the surveys have found, the smallest set first.
    private let changedSets: [Set<UInt32>]
    let all: Set<UInt32>

    /// Collects the changed rows from several surveys of quiet runs, each of which gives one list of checksums.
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

    /// Whether the surveys of quiet runs have found at least three different sets of changed rows.
    ///
    /// An example is `{a}`, `{a, b}` and `{a, b, c}`. Two sets are not a trend, because a boot or a request may always
    /// change the same further row.
    var keepGrowing: Bool { changedSets.count > 2 }

    /// Accepts `changed` rows in a table of `total` rows if random changes can explain them; otherwise returns nil.
    func allowance(for changed: Int, among total: Int) -> RowComparison.Allowance? {
        guard let limit = limit(among: total), changed <= limit else { return nil }
        return RowComparison.Allowance(changed: changed, limit: limit)
    }

    /// Returns how many of `total` rows may change, or nil if no quiet run has changed a row.
    ///
    /// That is about as many as a quiet run would change if it ran twice as long.
    private func limit(among total: Int) -> Int? {
        guard let changedInOneRun = changedSets.last?.count else { return nil }
        let estimate =
            changedInOneRun + furtherRowsInSecondRun(after: changedInOneRun, among: total) + Self.slack
        // At least one row must stay the same, unless a quiet run has changed every row.
        let highestLimit = max(changedInOneRun, total - 1)
        return min(estimate, highestLimit)
    }

    /// Estimates how many more of `total` rows a second quiet run would change, after the first has changed some.
    ///
    /// For example, the first run has changed 20 of 100 rows at random, which is one fifth. The second run then changes
    /// one fifth of the other 80 rows, which is 16. Rows that change in every run are left out of that share.
    private func furtherRowsInSecondRun(after changedInFirstRun: Int, among total: Int) -> Int {
        let changedAtRandom = changedInFirstRun - alwaysChangedCount
        let couldChangeAtRandom = max(1, total - alwaysChangedCount)
        let stillUnchanged = max(0, total - changedInFirstRun)
        return stillUnchanged * changedAtRandom / couldChangeAtRandom
    }

    /// The number of rows that are in each of the sets of changed rows, and so do not change at random.
    ///
    /// It is 0 if there is only one set, because one set cannot show which rows always change.
    private var alwaysChangedCount: Int {
        guard changedSets.count > 1 else { return 0 }
        return changedSets.reduce(all) { common, changedSet in common.intersection(changedSet) }.count
    }
}
