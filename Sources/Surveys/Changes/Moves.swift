/// Finds the data that a change has renamed or moved, by comparing the content of missing and new items.
struct Moves {
    private typealias Item = LabSurvey.Item

    /// The new version of each renamed or moved item, by the item's old id.
    private(set) var found: [String: LabSurvey.Item] = [:]

    /// - Parameters:
    ///   - missing: The items of data that are no longer in their old place.
    ///   - new: The items that the first survey did not have.
    init(of missing: [LabSurvey.Item], among new: [LabSurvey.Item]) {
        findFiles(missing.filter(\.isPlainFile), among: new.filter(\.isPlainFile))
        findOthers(missing.filter { !$0.isPlainFile }, among: new.filter { !$0.isPlainFile })
        findParents(of: missing, among: new)
    }

    /// Forgets the moves of some items, which are chosen by their old ids.
    mutating func remove(where isWrong: (_ oldID: String) -> Bool) {
        found = found.filter { !isWrong($0.key) }
    }

    /// Pairs missing files with new files, and tries the most reliable sign first.
    private mutating func findFiles(_ missing: [Item], among new: [Item]) {
        // A file keeps its path but gets another id when a container begins to mount its folder.
        pairFiles(missing, with: new) { file in file.name.hasPrefix("/") ? [file.label] : nil }
        pairFiles(missing, with: new) { file in [file.facts["content"], file.facts["size"], file.lastName] }
        pairFiles(missing, with: new) { file in
            guard let content = file.facts["content"] else { return nil }
            return [content]
        }
    }

    /// Pairs each file that is still missing with an unused new file that has the same key.
    ///
    /// A file whose key is nil is not paired.
    private mutating func pairFiles(_ missing: [Item], with new: [Item], by key: (Item) -> [String?]?) {
        let usedIDs = Set(found.values.map(\.id))
        var unusedByKey = Dictionary(grouping: new.filter { !usedIDs.contains($0.id) }, by: key)
        unusedByKey[nil] = nil
        for old in missing where found[old.id] == nil {
            found[old.id] = unusedByKey[key(old)]?.popLast()
        }
    }

    /// Pairs each missing item with the most similar unused new item of the same kind.
    private mutating func findOthers(_ missing: [Item], among new: [Item]) {
        var unusedByKind = Dictionary(grouping: new, by: \.kindForPairing)
        for old in missing {
            let kind = old.kindForPairing
            let scores = unusedByKind[kind, default: []].map { Self.score(of: $0, asNewVersionOf: old) }
            guard let best = scores.max(), best > 0, let index = scores.firstIndex(of: best) else { continue }
            found[old.id] = unusedByKind[kind]?.remove(at: index)
        }
    }

    /// Assumes that a database, a server or a folder has moved together with the largest moved item in it.
    private mutating func findParents(of missing: [Item], among new: [Item]) {
        let newItemsByID = LabSurvey(items: new).itemsByID
        let largestFirst = missing.sorted { ($0.count ?? 1) > ($1.count ?? 1) }
        for old in largestFirst {
            guard let moved = found[old.id] else { continue }
            recordMove(from: old.parentID, to: moved.parentID, among: newItemsByID)
            recordMove(from: old.server, to: moved.server, among: newItemsByID)
        }
    }

    private mutating func recordMove(from oldID: String?, to newID: String?, among newItems: [String: Item]) {
        guard let oldID, let newID, found[oldID] == nil else { return }
        found[oldID] = newItems[newID]
    }

    /// Rates how likely it is that the candidate is the old item, where 0 means that it is not.
    ///
    /// The candidate needs more than half of the old content. The same name and the same database each add a point.
    private static func score(of candidate: Item, asNewVersionOf old: Item) -> Double {
        let share = Self.share(of: old, in: candidate)
        guard share > 0.5 else { return 0 }
        var points = 0
        if candidate.lastName == old.lastName { points += 1 }
        if candidate.databaseName == old.databaseName { points += 1 }
        return share + Double(points)
    }

    /// Returns the share of the old item's content that the new item has, from 0 to 1.
    private static func share(of old: Item, in new: Item) -> Double {
        // Inside one database, a renamed table keeps the ids of its columns.
        if old.parentID == new.parentID, let columnIDs = old.columnIDs {
            if new.columnIDs?.contains(where: columnIDs.contains) == true { return 1 }
            if old.count == 0 { return 0 }
        }
        guard let oldCount = old.count else { return hasSameContent(old, new) ? 1 : 0 }
        guard oldCount > 0, let oldRows = old.rows, let newRows = new.rows else {
            // No rows can be compared, so the name, the columns and the count decide.
            let hasSameColumns = old.columns != nil && old.columns == new.columns
            let isAlike = old.name == new.name || hasSameColumns
            let isLargeEnough = (new.count ?? 0) >= oldCount
            return isAlike && isLargeEnough ? 1 : 0
        }
        var keptCount = oldRows.shared(with: newRows).values.count
        if keptCount < oldCount, let count = countRowsEqualInCommonColumns(old, new) { keptCount = count }
        return Double(keptCount) / Double(max(1, oldRows.values.count))
    }

    /// Counts the old rows that the new table has too, comparing only the columns that both tables have.
    ///
    /// Returns nil if the cells are not known, or if at most half of the old columns remain.
    private static func countRowsEqualInCommonColumns(_ old: Item, _ new: Item) -> Int? {
        let oldColumns = old.columns ?? []
        let commonColumns = oldColumns.filter { new.columns?.contains($0) == true }
        guard 2 * commonColumns.count > oldColumns.count, let oldCells = Cells(commonColumns, of: old),
            let newCells = Cells(commonColumns, of: new)
        else { return nil }
        let oldRows = oldCells.checksums(of: oldCells.rows)
        let newRows = newCells.checksums(of: newCells.rows)
        return oldRows.shared(with: newRows).values.count
    }

    private static func hasSameContent(_ old: Item, _ new: Item) -> Bool {
        if old.isWhole { return old.about["digest"] != nil && old.about["digest"] == new.about["digest"] }
        if old.words != nil { return old.plainWords.isSubset(of: new.plainWords) }
        let digests = Set(old.onlyContent.parts.values)
        return !digests.isEmpty && digests.isSubset(of: new.parts.values)
    }
}

extension LabSurvey.Item {
    fileprivate var isPlainFile: Bool { kind == .file && !isWhole }

    /// The item's kind, where a volume counts as a folder, because data may move between the two.
    fileprivate var kindForPairing: LabSurvey.Kind { kind == .volume ? .folder : kind }

    /// The part of the name after the last slash.
    fileprivate var lastName: String { String(name.split(separator: "/").last ?? "") }

    /// The name of the item's database, without the container or the pod.
    fileprivate var databaseName: Substring? { within.split(separator: " ").dropFirst().first }

    /// The digests of the words in all fields of a Kubernetes Secret.
    var plainWords: Set<String> { Set((words ?? [:]).values.flatMap(\.plain)) }
}
