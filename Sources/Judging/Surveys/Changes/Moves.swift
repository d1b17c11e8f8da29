/// Finds the data that a change has renamed or moved, by comparing the content of missing and new items.
struct Moves {
    private typealias Item = LabSurvey.Item

    /// The new version of each renamed or moved item, by the item's old id.
    private(set) var newItemsByOldID: [String: LabSurvey.Item] = [:]

    init(of missing: [LabSurvey.Item], among new: [LabSurvey.Item]) {
        pairFilesByPathOrContent(missing.filter(\.isPlainFile), among: new.filter(\.isPlainFile))
        pairWithMostSimilar(missing.filter { !$0.isPlainFile }, among: new.filter { !$0.isPlainFile })
        recordMovesOfParents(of: missing, among: new)
    }

    mutating func remove(where isWrong: (_ oldID: String) -> Bool) {
        newItemsByOldID = newItemsByOldID.filter { !isWrong($0.key) }
    }

    private mutating func pairFilesByPathOrContent(_ missing: [Item], among new: [Item]) {
        func absolutePath(of file: Item) -> [String?]? { file.name.hasPrefix("/") ? [file.label] : nil }
        func contentAndName(of file: Item) -> [String?]? {
            [file.facts["content"], file.facts["size"], file.lastPathComponent]
        }
        func content(of file: Item) -> [String?]? { file.facts["content"].map { digest in [digest] } }

        // Try the path first. A file keeps its path, but gets a new id, when a container begins to mount its folder.
        pairFiles(missing, with: new, by: absolutePath)
        pairFiles(missing, with: new, by: contentAndName)
        pairFiles(missing, with: new, by: content)
    }

    private mutating func pairFiles(_ missing: [Item], with new: [Item], by key: (Item) -> [String?]?) {
        let usedIDs = Set(newItemsByOldID.values.map(\.id))
        var unusedByKey = Dictionary(grouping: new.filter { !usedIDs.contains($0.id) }, by: key)
        for old in missing where newItemsByOldID[old.id] == nil {
            guard let oldKey = key(old) else { continue }
            newItemsByOldID[old.id] = unusedByKey[oldKey]?.popLast()
        }
    }

    private mutating func pairWithMostSimilar(_ missing: [Item], among new: [Item]) {
        var unusedByKind = Dictionary(grouping: new, by: \.kindForPairing)
        for old in missing {
            let kind = old.kindForPairing
            let scores = unusedByKind[kind, default: []].map { Self.score(of: $0, asNewVersionOf: old) }
            guard let best = scores.max(), best > 0, let index = scores.firstIndex(of: best) else { continue }
            newItemsByOldID[old.id] = unusedByKind[kind]?.remove(at: index)
        }
    }

    /// If the tables of a database went to different databases, the largest table decides.
    private mutating func recordMovesOfParents(of missing: [Item], among new: [Item]) {
        let addedItemsByID = LabSurvey(items: new).itemsByID
        let largestFirst = missing.sorted { ($0.count ?? 1) > ($1.count ?? 1) }
        for old in largestFirst {
            guard let moved = newItemsByOldID[old.id] else { continue }
            recordMove(from: old.parentID, to: moved.parentID, among: addedItemsByID)
            recordMove(from: old.server, to: moved.server, among: addedItemsByID)
        }
    }

    private mutating func recordMove(from oldID: String?, to newID: String?, among newItems: [String: Item]) {
        guard let oldID, let newID, newItemsByOldID[oldID] == nil else { return }
        newItemsByOldID[oldID] = newItems[newID]
    }

    /// Rates how likely it is that `candidate` is the item `old` after a move.
    ///
    /// The score is 0 unless the candidate has more than half of the old content. Otherwise it is that share, plus 1 if
    /// the name is the same, plus 1 if the database's name is the same.
    private static func score(of candidate: Item, asNewVersionOf old: Item) -> Double {
        let share = Self.share(of: old, in: candidate)
        guard share > 0.5 else { return 0 }
        var points = 0
        if candidate.lastPathComponent == old.lastPathComponent { points += 1 }
        if candidate.databaseName == old.databaseName { points += 1 }
        return share + Double(points)
    }

    /// Returns the share of the old item's content that the new item has, from 0 to 1.
    private static func share(of old: Item, in new: Item) -> Double {
        // A renamed table keeps the ids of its columns. So in one database, a shared column id means the same table.
        if old.parentID == new.parentID, let columnIDs = old.columnIDs {
            let isRenamedTable = new.columnIDs?.contains(where: columnIDs.contains) == true
            if isRenamedTable { return 1 }
            if old.count == 0 { return 0 }
        }
        guard let oldCount = old.count else { return hasSameContent(old, new) ? 1 : 0 }
        if let share = shareOfRows(of: old, in: new) { return share }
        // The rows cannot be compared. Accept an item that has the same name or columns, and at least as many rows.
        let isLargeEnough = (new.count ?? 0) >= oldCount
        return hasSameNameOrColumns(old, new) && isLargeEnough ? 1 : 0
    }

    /// The result is nil if the old item is empty, or if a survey has only counted the rows.
    private static func shareOfRows(of old: Item, in new: Item) -> Double? {
        guard let oldCount = old.count, oldCount > 0, let oldRows = old.rows, let newRows = new.rows else {
            return nil
        }
        var keptCount = oldRows.shared(with: newRows).values.count
        // A row gets another checksum when a column is added or dropped. So try again without such columns.
        if keptCount < oldCount, let count = countRowsEqualInCommonColumns(old, new) { keptCount = count }
        return Double(keptCount) / Double(max(1, oldRows.values.count))
    }

    private static func hasSameNameOrColumns(_ old: Item, _ new: Item) -> Bool {
        let hasSameColumns = old.columns != nil && old.columns == new.columns
        return old.name == new.name || hasSameColumns
    }

    /// Returns nil if half or more of the old columns are gone, or if a survey has not recorded the cells.
    private static func countRowsEqualInCommonColumns(_ old: Item, _ new: Item) -> Int? {
        let commonColumns = old.columns(sharedWith: new)
        let hasMostColumns = 2 * commonColumns.count > (old.columns ?? []).count
        guard hasMostColumns, let oldCells = Cells(commonColumns, of: old),
            let newCells = Cells(commonColumns, of: new)
        else { return nil }
        let oldRows = oldCells.checksums(of: oldCells.rows)
        let newRows = newCells.checksums(of: newCells.rows)
        return oldRows.shared(with: newRows).values.count
    }

    private static func hasSameContent(_ old: Item, _ new: Item) -> Bool {
        // A file or folder that a program rewrites has one digest for all its content.
        if old.isRewrittenByProgram {
            guard let oldDigest = old.about["digest"] else { return false }
            return oldDigest == new.about["digest"]
        }
        if old.isKubernetesSecret { return old.plainWords.isSubset(of: new.plainWords) }
        let digestsOfFields = Set(old.onlyContent.parts.values)
        return !digestsOfFields.isEmpty && digestsOfFields.isSubset(of: new.parts.values)
    }
}

extension LabSurvey.Item {
    fileprivate var isPlainFile: Bool { kind == .file && !isWhole }

    /// Data may move from a folder to a volume or back, so both count as one kind.
    fileprivate var kindForPairing: LabSurvey.Kind { kind == .volume ? .folder : kind }

    fileprivate var lastPathComponent: String { String(name.split(separator: "/").last ?? "") }

    /// The name of the item's database, such as `shop` if `within` is `database shop in container db`.
    fileprivate var databaseName: Substring? { within.split(separator: " ").dropFirst().first }

    /// The digests of the long words, such as passwords, in the decoded values of a Kubernetes Secret.
    var plainWords: Set<String> { Set((words ?? [:]).values.flatMap(\.plain)) }
}
