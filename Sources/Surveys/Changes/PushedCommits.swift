// After a push, a Git server updates some rows of its own database, such as the statistics of a branch.
// The functions in this file recognize those rows, so that they do not count as overwritten data.

extension LabSurvey {
    /// Returns the checksums of all commits in the repositories that have more commits than before.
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
    /// Empties the rows of this table that a Git server has updated after a push, so that they are not reported.
    ///
    /// Such a row has one of `commits` in a cell, and another of `commits` in the same cell of the `later` table. A
    /// comparison allows any new value in a cell that was empty. The first cell is kept, because it identifies the row.
    mutating func emptyRows(thatFollow commits: Set<UInt32>, in later: Self) {
        guard !commits.isEmpty, columns == later.columns, let width = columns?.count, width > 1 else {
            return
        }
        guard let oldCells = cells?.values, let newCells = later.cells?.values, oldCells != newCells else {
            return
        }
        // The cells of all rows are in one flat array, so a row is known by the index of its first cell.
        var newStartByKey: [UInt32: Int] = [:]
        for start in stride(from: 0, to: newCells.count, by: width) { newStartByKey[newCells[start]] = start }

        for start in stride(from: 0, to: oldCells.count, by: width) {
            guard let newStart = newStartByKey[oldCells[start]] else { continue }
            let end = start + width
            let hasOtherCommit = zip(oldCells[start..<end], newCells[newStart...]).contains { old, new in
                old != new && commits.contains(old) && commits.contains(new)
            }
            guard hasOtherCommit else { continue }
            for index in (start + 1)..<end { cells?.values[index] = Cells.null }
        }
    }
}
