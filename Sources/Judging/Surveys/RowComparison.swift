/// Counts the rows, keys or lines that an item has lost, apart from those that change by themselves.
struct RowComparison {
    /// Permission for up to `limit` rows to differ, because quiet runs also change rows at random.
    struct Allowance {
        /// The column in which the rows have changed; nil if whole rows were compared.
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

    /// The updated rows of a table: they have the same key as before, but other values.
    struct Rewrite: Sendable, Equatable {
        let rows: Int
        let columns: [String]
        let missingRows: Int
    }

    /// The updated rows; nil if there are none, or if the table is too large to compare cell by cell.
    private(set) var rewrite: Rewrite?
    /// The number of the only row that is gone or different; nil if there are more, or if the table is too large.
    private(set) var soleRow: Int?
    /// The number of rows that are gone or different.
    private(set) var lost = 0
    /// The columns with updated values.
    ///
    /// The list is empty if a row is missing, or if the table is too large to compare cell by cell.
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

    /// Returns an ``Allowance`` that accepts the changed rows as normal, or nil if they must be reported as lost.
    ///
    /// Some apps update random rows, so that no two quiet runs change the same set. The case may then change any rows,
    /// but not many more than a quiet run does.
    private static func allowanceForRandomUpdates(
        from oldRows: Checksums, to newRows: Checksums, _ churn: Churn.Changes
    ) -> Allowance? {
        guard let replacedRows = churn.replacedRows else { return nil }
        // A row with a counter has a different checksum in each survey, and would look like many rows. So use only the
        // checksums that the old rows have.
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

    /// Corrects ``lost``, the result of comparing whole rows, by comparing single cells.
    private mutating func countLostRows(
        of table: LabSurvey.Item, changes: TableChanges, in comparedColumns: [String], _ churn: Churn.Changes
    ) {
        let temporaryRows = Self.temporaryRows(of: table, churn)
        let missingRows = Set(changes.gone).subtracting(temporaryRows)
        let missingCount = missingRows.count
        let updates = unexplainedUpdates(
            changes, of: table, in: comparedColumns, except: temporaryRows, churn)

        // Each of the two comparisons may mistake some normal changes for losses, so take the smaller result.
        let lostByCells = missingCount + updates.rows.count
        lost = min(lost, lostByCells)
        if lostByCells == 1 { soleRow = missingRows.first ?? updates.rows.first }
        if !updates.rows.isEmpty {
            rewrite = Rewrite(rows: updates.rows.count, columns: updates.columns, missingRows: missingCount)
        }
        // Naming the updated columns tells the user that only they differ. That would be wrong if a whole row is gone.
        if missingCount == 0 { columns = updates.columns }
    }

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

    /// Returns the indices of the rows that quiet runs delete by themselves, such as expired sessions.
    private static func temporaryRows(of table: LabSurvey.Item, _ churn: Churn.Changes) -> Set<Int> {
        var rows: Set<Int> = []
        for (keyColumns, checksums) in churn.lastingKeys ?? [:] {
            guard let key = Cells(keyColumns, of: table) else { continue }
            let lastingKeys = Set(checksums.values)
            for row in key.rows where !lastingKeys.contains(key[row]) { rows.insert(row) }
        }
        return rows
    }

    /// A change is normal if quiet runs update the same cell.
    ///
    /// If quiet runs update different rows each time, a limited number of changes is normal in any rows. That limit is
    /// then added to ``allowances``.
    private mutating func unexplainedRows(
        _ updatedRows: [Int], in column: String, of table: LabSurvey.Item, _ churn: Churn.Changes
    ) -> [Int] {
        let quietUpdates = QuietUpdates.all(in: column, of: table, churn)
        let neverUpdatedInQuietRuns = updatedRows.filter { row in
            !quietUpdates.contains { updates in updates.includes(row) }
        }
        guard !neverUpdatedInQuietRuns.isEmpty else { return [] }

        // Each of these allowances is large enough for all updated rows. The report names the smallest.
        let sufficientAllowances = quietUpdates.compactMap { $0.allowance(for: updatedRows.count) }
        guard var smallest = sufficientAllowances.min(by: { $0.limit < $1.limit }) else {
            return neverUpdatedInQuietRuns
        }
        smallest.column = column
        allowances.append(smallest)
        return []
    }
}

/// The rows in which quiet runs have updated one column, such as `last_login`.
private struct QuietUpdates {
    let key: Cells
    let changedRows: RowsChangedInQuietRuns

    /// Returns the updates that quiet runs have made in `column`, grouped by the columns that identify a row.
    ///
    /// The tool guesses the identifying columns from the data. So it may choose `id` in one quiet run, and `name` in
    /// another.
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

    func allowance(for changedCount: Int) -> RowComparison.Allowance? {
        guard areRandom else { return nil }
        return changedRows.allowance(for: changedCount, among: key.rows.count)
    }

    private var areRandom: Bool {
        changedRows.differEachTime || changedRows.keepGrowing || includeUnknownRows
    }

    /// Whether quiet runs have updated a row that this table does not have.
    ///
    /// A quiet run has its own sandbox. If the app generates random ids, the rows there have other ids than here.
    private var includeUnknownRows: Bool {
        let keysOfTable = key.rows.map { key[$0] }
        return !changedRows.all.isSubset(of: keysOfTable)
    }
}

private struct RowsChangedInQuietRuns {
    /// A margin that is added to each estimate, because estimates from few rows are inexact.
    private static let marginRows = 3

    /// The smallest set comes first.
    private let changedSets: [Set<UInt32>]
    let all: Set<UInt32>

    init(_ checksumLists: [Checksums]) {
        let distinctSets = Set(checksumLists.map { Set($0.values) })
        changedSets = distinctSets.filter { !$0.isEmpty }.sorted { $0.count < $1.count }
        all = Set(changedSets.joined())
    }

    /// Whether quiet runs change different rows each time.
    ///
    /// It is true if one run changes row 1, and another run changes rows 2 and 3. It is false if the other run changes
    /// rows 1 and 2, because that run may only have lasted longer.
    var differEachTime: Bool {
        zip(changedSets, changedSets.dropFirst()).contains { smaller, larger in !smaller.isSubset(of: larger)
        }
    }

    /// Whether the surveys of quiet runs have found at least three different sets of changed rows.
    ///
    /// That suggests that the app keeps changing further rows. Two sets are too few to show this, because they may
    /// differ only in a row that changes at boot.
    var keepGrowing: Bool { changedSets.count > 2 }

    func allowance(for changed: Int, among total: Int) -> RowComparison.Allowance? {
        guard let limit = limit(among: total), changed <= limit else { return nil }
        return RowComparison.Allowance(changed: changed, limit: limit)
    }

    /// Returns how many of `total` rows may change, or nil if no quiet run has changed a row.
    ///
    /// By chance, a case may change more rows than a quiet run did. So the limit is generous: it is about the number
    /// of rows that would have changed after two quiet runs, one after the other.
    private func limit(among total: Int) -> Int? {
        guard let changedInOneRun = changedSets.last?.count else { return nil }
        let estimate =
            changedInOneRun + furtherRowsInSecondRun(after: changedInOneRun, among: total) + Self.marginRows
        // Never allow all rows to differ, since that would hide a total loss. The exception is a table in which a quiet
        // run has changed every row.
        let highestLimit = max(changedInOneRun, total - 1)
        return min(estimate, highestLimit)
    }

    /// Estimates how many further rows a second quiet run would change.
    ///
    /// If the first run changed 20 of 100 rows at random, the second changes 20% of the other 80, which is 16.
    private func furtherRowsInSecondRun(after changedInFirstRun: Int, among total: Int) -> Int {
        // Rows that change in every run are not random.
        let changedAtRandom = changedInFirstRun - alwaysChangedCount
        let couldChangeAtRandom = max(1, total - alwaysChangedCount)
        let stillUnchanged = max(0, total - changedInFirstRun)
        return stillUnchanged * changedAtRandom / couldChangeAtRandom
    }

    /// The number of rows that change in every quiet run.
    ///
    /// A single set of changed rows cannot show this, so the result is then 0.
    private var alwaysChangedCount: Int {
        guard changedSets.count > 1 else { return 0 }
        return changedSets.reduce(all) { common, changedSet in common.intersection(changedSet) }.count
    }
}
