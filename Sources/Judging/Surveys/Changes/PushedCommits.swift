// After a push, a Git server updates some rows of its own database, such as the statistics of a branch.
// The functions in this file recognize those rows, so that they do not count as overwritten data.

/// The checksums of the commits that a repository had, and of those that it has gained.
struct Push {
    let old: Set<UInt32>
    let new: Set<UInt32>

    /// Nil unless the item is a repository that has gained commits.
    init?(from earlier: LabSurvey.Item, to later: LabSurvey.Item?) {
        guard earlier.kind == .repository, let before = earlier.rows, let after = later?.rows else {
            return nil
        }
        old = Set(before.values)
        new = Set(after.values).subtracting(old)
        if new.isEmpty { return nil }
    }
}

extension LabSurvey {
    func commitsOfPushedRepositories(since earlier: [String: Item]) -> Set<UInt32> {
        var commits: Set<UInt32> = []
        for repository in items(.repository) {
            guard let oldCount = earlier[repository.id]?.count, (repository.count ?? 0) > oldCount else {
                continue
            }
            commits.formUnion(repository.rows?.values ?? [])
        }
        return commits
    }
}

extension LabSurvey.Item {
    /// Hides from the comparison the rows that a Git server has updated after a push.
    ///
    /// In such a row, one commit id was replaced by another, as in Gitea's table of branches. This function sets the
    /// row's old cells to NULL, except for its id. The comparison allows any new value in a cell that was NULL.
    ///
    /// - Parameters:
    ///   - commits: The checksums of all commits in the pushed repositories.
    ///   - later: The same table after the change.
    mutating func emptyRows(thatFollow commits: Set<UInt32>, in later: Self) {
        guard !commits.isEmpty, columns == later.columns, cells != later.cells else { return }
        guard let columnCount = columns?.count, columnCount > 1 else { return }
        // The first cell is the row's id.
        let laterRowsByFirstCell = Dictionary(
            grouping: later.cellsByRow(columnCount: columnCount), by: \.first)
        for row in cellsByRow(columnCount: columnCount) {
            guard let laterRow = laterRowsByFirstCell[row.first]?.last else { continue }
            let hasReplacedCommit = zip(row, laterRow).contains { old, new in
                old != new && commits.contains(old) && commits.contains(new)
            }
            guard hasReplacedCommit else { continue }
            for index in row.indices.dropFirst() { cells?.values[index] = Cells.null }
        }
    }

    /// This table as it would be without the pushes: each cell that has moved on to a new commit has its old one again.
    ///
    /// A server may note a push at any later time, so a short quiet run can miss that.
    func without(_ pushes: [Push], since earlier: Self) -> Self {
        guard !pushes.isEmpty, let columnCount = columns?.count, columns == earlier.columns, columnCount > 1
        else { return self }
        let earlierRows = Dictionary(grouping: earlier.cellsByRow(columnCount: columnCount), by: \.first)
        var table = self
        for row in cellsByRow(columnCount: columnCount) {
            guard let sameID = earlierRows[row.first], sameID.count == 1 else { continue }
            for (index, old) in zip(row.indices, sameID[0])
            where pushes.contains(where: { $0.old.contains(old) && $0.new.contains(row[index]) }) {
                table.cells?.values[index] = old
            }
        }
        return table
    }

    /// Each cell keeps the index that it has in ``cells``.
    private func cellsByRow(columnCount: Int) -> [ArraySlice<UInt32>] {
        let values = cells?.values ?? []
        let rowStarts = stride(from: 0, to: values.count, by: columnCount)
        return rowStarts.map { start in values[start...].prefix(columnCount) }
    }
}
