/// Finds the old rows of one table again, although they have new ids, or point to rows that have new ids.
struct RenumberedTable {
    /// For some columns, the new id that takes the place of each old one.
    typealias Translation = [String: [UInt32: UInt32]]

    let old: LabSurvey.Item
    let new: LabSurvey.Item
    /// The columns that both versions have; empty if a survey has no checksums of the cells.
    private(set) var columns: [String] = []
    /// The new id of each row that has come back, by its old id.
    private(set) var newIDs: [UInt32: UInt32] = [:]
    /// The columns in which those rows have the time of the change.
    private(set) var newTimes: Set<String> = []
    private var oldCells: [String: [UInt32]] = [:]
    private var newCells: [String: [UInt32]] = [:]
    /// The new number of each old row that was found again.
    private var found: [Int: Int] = [:]
    private var missingRows: [Int] = []
    private var addedRows: [Int] = []

    init(from old: LabSurvey.Item, to new: LabSurvey.Item) {
        self.old = old
        self.new = new
        let shared = old.columns(sharedWith: new)
        guard let before = Cells(shared, of: old), let after = Cells(shared, of: new) else { return }
        columns = shared
        for column in shared {
            oldCells[column] = old.cells(in: column)
            newCells[column] = new.cells(in: column)
        }
        let unchanged = before.pair(Array(before.rows), with: Array(after.rows), of: after)
        let taken = Set(unchanged.values)
        missingRows = before.rows.filter { unchanged[$0] == nil }
        addedRows = after.rows.filter { !taken.contains($0) }
    }

    /// The column with the generated id.
    var id: String? { old.keys?.id.flatMap { columns.contains($0) ? $0 : nil } }

    var oldIDs: Set<UInt32> { Set(id.map(oldValues) ?? []) }

    var mayHaveRowsToFind: Bool { !missingRows.isEmpty && !addedRows.isEmpty }

    /// How many rows have kept their own ids, and point to the new ids of other rows.
    var followers: Int {
        found.count { row, newRow in
            let hasOtherCells = columns.contains {
                oldCells[$0]?[row] != newCells[$0]?[newRow] && old.keys?.times.contains($0) != true
            }
            return hasOtherCells && newID(of: row, at: newRow) == nil
        }
    }

    func oldValues(of column: String) -> [UInt32] { oldCells[column] ?? [] }

    /// Pairs missing rows with added rows that are the same, but for their ids and the translated columns.
    func pairs(translating translation: Translation) -> [Int: Int] {
        let generated = id.map { [$0] + (old.keys?.times ?? []) } ?? []
        let content = columns.filter { !generated.contains($0) }
        guard !content.isEmpty else { return [:] }
        func expected(_ row: Int) -> [UInt32] {
            content.map { column in
                let value = oldValues(of: column)[row]
                return translation[column]?[value] ?? value
            }
        }
        var candidates = Dictionary(grouping: addedRows) { row in content.map { newCells[$0]?[row] ?? 0 } }
        var pairs: [Int: Int] = [:]
        for row in missingRows.reversed() { pairs[row] = candidates[expected(row)]?.popLast() }
        // Overwritten values can equal those of other rows by chance, which must not look like a new numbering.
        guard pairs.count < missingRows.count, addedRows.count <= missingRows.count else { return pairs }
        let oldIDs = oldIDs
        return pairs.filter { newID(of: $0.key, at: $0.value).map(oldIDs.contains) != true }
    }

    /// Nil if the row has kept its id.
    private func newID(of row: Int, at newRow: Int) -> UInt32? {
        guard let id, let value = newCells[id]?[newRow], value != oldValues(of: id)[row] else { return nil }
        return value
    }

    mutating func accept(_ pairs: [Int: Int]) {
        for (row, newRow) in pairs {
            guard let id, let newID = newID(of: row, at: newRow) else { continue }
            newIDs[oldValues(of: id)[row]] = newID
            newTimes.formUnion(
                (old.keys?.times ?? []).filter { oldCells[$0]?[row] != newCells[$0]?[newRow] })
        }
        found.merge(pairs) { first, _ in first }
        let taken = Set(pairs.values)
        missingRows.removeAll { pairs[$0] != nil }
        addedRows.removeAll(where: taken.contains)
    }

    /// How many old rows still have one of these old ids in a column.
    func rows(stillPointingTo ids: [UInt32: UInt32], in column: String) -> Int {
        guard let before = oldCells[column], let after = newCells[column] else { return 0 }
        let followers = found.filter { before[$0.key] != after[$0.value] }
        let followerRows = Set(followers.values)
        let remaining = Set(after.indices.filter { !followerRows.contains($0) }.map { after[$0] })
        return before.indices.count { row in
            ids[before[row]] != nil && followers[row] == nil && remaining.contains(before[row])
        }
    }

    /// The new table, in which each row that was found again has its old cells, so that it does not look lost.
    var asBefore: LabSurvey.Item {
        guard let all = new.columns, var cells = new.cells, !found.isEmpty else { return new }
        for (row, newRow) in found {
            // Only an insert explains a new time.
            let kept = newID(of: row, at: newRow) == nil ? old.keys?.times ?? [] : []
            for (offset, column) in all.enumerated() where !kept.contains(column) {
                if let value = oldCells[column]?[row] { cells.values[newRow * all.count + offset] = value }
            }
        }
        var table = new
        table.cells = cells
        return table
    }
}

extension LabSurvey.Item {
    /// The checksum of each cell in a column; nil if the survey has none.
    func cells(in column: String) -> [UInt32]? {
        guard let columns, let offset = columns.firstIndex(of: column), let cells else { return nil }
        return stride(from: offset, to: cells.values.count, by: columns.count).map { cells.values[$0] }
    }
}
