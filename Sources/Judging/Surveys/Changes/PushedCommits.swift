// After a push, a Git server updates some rows of its own database, such as the statistics of a branch.
// The functions in this file recognize those rows, so that they do not count as overwritten data.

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

    /// Each cell keeps the index that it has in ``cells``.
    private func cellsByRow(columnCount: Int) -> [ArraySlice<UInt32>] {
        let values = cells?.values ?? []
        let rowStarts = stride(from: 0, to: values.count, by: columnCount)
        return rowStarts.map { start in values[start...].prefix(columnCount) }
    }
}
