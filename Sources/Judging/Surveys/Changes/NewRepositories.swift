// A Git server such as Gitea counts each owner's repositories in its own database. A new repository raises that
// counter, which must not count as overwritten data.

extension LabSurvey {
    /// Returns this survey with NULL in the counters that new repositories have raised, so that any later value is allowed.
    func withoutCountersOfRepositories(addedIn last: LabSurvey) -> LabSurvey {
        let oldIDs = Set(items(.repository).map(\.id))
        let added = last.items(.repository).filter { !oldIDs.contains($0.id) }
        guard !added.isEmpty else { return self }
        // Only the Git server's database has the ids of the new repositories' commits.
        let commits = Set(added.flatMap { $0.rows?.values ?? [] })
        let tablesWithCommits = last.items(.table).filter {
            !commits.isDisjoint(with: $0.cells?.values ?? [])
        }
        let databases = Set(tablesWithCommits.compactMap(\.parentID))
        let numbers = (0...oldIDs.count + added.count).map { String($0).crc32 }
        func isRaised(_ old: UInt32, to new: UInt32) -> Bool {
            guard let from = numbers.firstIndex(of: old), let to = numbers.firstIndex(of: new) else {
                return false
            }
            return (1...added.count).contains(to - from)
        }
        let later = last.itemsByID
        var survey = self
        for (index, table) in items.enumerated() where table.kind == .table {
            guard table.parentID.map(databases.contains) == true, let new = later[table.id] else { continue }
            survey.items[index].emptyCounters(comparedWith: new, isRaised: isRaised)
        }
        return survey
    }
}

extension LabSurvey.Item {
    /// Sets a raised counter of repositories to NULL, with its row's time of update, if nothing else in the row differs.
    fileprivate mutating func emptyCounters(comparedWith later: Self, isRaised: (UInt32, UInt32) -> Bool) {
        guard let columns, !columns.isEmpty, columns == later.columns, let old = cells?.values,
            let new = later.cells?.values
        else { return }
        // The first cell of a row is its id.
        let laterStarts = Dictionary(stride(from: 0, to: new.count, by: columns.count).map { (new[$0], $0) })
        { $1 }
        for start in stride(from: 0, to: old.count, by: columns.count) {
            guard let laterStart = laterStarts[old[start]] else { continue }
            let changed = columns.indices.filter { old[start + $0] != new[laterStart + $0] }
            let besidesTime = changed.filter { !columns[$0].hasPrefix("updated") }
            guard besidesTime.count == 1, let counter = besidesTime.first, columns[counter].contains("repo"),
                isRaised(old[start + counter], new[laterStart + counter])
            else { continue }
            for offset in changed { cells?.values[start + offset] = Cells.null }
        }
    }
}

extension String {
    /// The checksum that a survey has for a cell with this text.
    var crc32: UInt32 {
        var sum = UInt32.max
        for byte in utf8 {
            sum ^= UInt32(byte)
            for _ in 0..<8 { sum = (sum >> 1) ^ ((sum & 1) * 0xEDB8_8320) }
        }
        return ~sum
    }
}
