/// Finds out where each item of data is after a change: in its old place, in a new place, or nowhere.
struct LocatedData {
    private typealias Item = LabSurvey.Item

    /// Data that its service cannot reach is left out, such as the files in a volume that is no longer mounted.
    private var reachableByID: [String: Item]
    private(set) var moves: Moves
    /// One finding for each volume or folder that is no longer used, unless most of its data has moved elsewhere.
    private(set) var findings: [SurveyComparison.ItemFinding] = []
    /// The ids of the items that ``findings`` already covers, so that they are not reported twice.
    private(set) var reportedIDs: Set<String> = []
    /// The ids of the files that a container no longer sees.
    private(set) var hiddenIDs: Set<String> = []

    init(_ data: DataItems, from first: LabSurvey, to last: LabSurvey, origins: Origins, churn: Churn) {
        let deserted = DesertedPlace.all(of: data, from: first, to: last, origins: origins)
        var reachable = last.itemsByID
        for item in data.contents(of: deserted.flatMap(\.files)) { reachable[item.id] = nil }
        reachableByID = reachable

        let search = HiddenData.Search(from: first, to: last)
        let lasting = data.files.filter { !churn.isPassing($0.item) }
        // A container may have got a copy of what it no longer sees, so that is looked for too.
        let outOfSight = search.hidden(among: lasting) { search.laterFiles[$0.item.id] }
        let outOfSightIDs = Set(data.contents(of: outOfSight.flatMap(\.files)).map(\.id))
        let missing = data.contents.filter { item in
            (reachable[item.id] == nil || outOfSightIDs.contains(item.id)) && !churn.isPassing(item)
        }
        moves = Moves(of: missing, among: Self.newItems(in: last, since: first))
        for hidden in outOfSight where isMostlyKept(data.contents(of: hidden.files)) {
            let copied = hidden.files.filter { moves.newItemsByOldID[$0.item.id] != nil }
            for item in data.contents(of: copied) { reachableByID[item.id] = nil }
        }
        // An item that still exists has not moved. For example, a database stays when some of its tables move.
        moves.remove { [reachableByID] oldID in reachableByID[oldID] != nil }

        for place in deserted { reportIfMostlyLost(place, contents: data.contents(of: place.files)) }
        reportHidden(among: lasting.filter { !reportedIDs.contains($0.item.id) }, of: data, search)
        let reported = Set(findings.map(\.item.id))
        findings += UntriedMounts(before: first, after: last, backups: origins.backups).findings(by: search)
            .filter { !reported.contains($0.item.id) }
        // An item that is reported as lost must not also be listed as moved.
        moves.remove(where: reportedIDs.contains)
    }

    private mutating func reportHidden(
        among files: [LabFile], of data: DataItems, _ search: HiddenData.Search
    ) {
        // A claim that no pod mounts may not be readable, and its files are still where they were.
        let unreadRoots = files.map(\.root).filter { $0.claim != nil && reachableByID[$0.id] == nil }
        let unreadIDs = Set(unreadRoots.map(\.id))
        let all = search.hidden(among: files) { [moves] file in
            let id = moves.newItemsByOldID[file.item.id]?.id ?? file.item.id
            return search.laterFiles[id] ?? (unreadIDs.contains(file.root.id) ? file : nil)
        }
        findings += all.map(search.finding) + search.doubts
        for hidden in all {
            hiddenIDs.formUnion(hidden.files.map(\.item.id))
            let unread = hidden.files.filter { unreadIDs.contains($0.root.id) }
            reportedIDs.formUnion(data.contents(of: unread).map(\.id) + unread.map(\.root.id))
        }
    }

    private static func newItems(in last: LabSurvey, since first: LabSurvey) -> [Item] {
        let oldIDs = Set(first.items.map(\.id))
        return last.items.filter { !oldIDs.contains($0.id) && $0.looksLike == nil }
    }

    /// Returns the later version of an item, or nil if the item is gone.
    ///
    /// An item that was renamed or moved gets its old name back, so that the two versions can be compared.
    func laterVersion(of old: LabSurvey.Item) -> LabSurvey.Item? {
        reachableByID[old.id] ?? moves.newItemsByOldID[old.id]?.named(like: old)
    }

    private mutating func reportIfMostlyLost(_ place: DesertedPlace, contents: [Item]) {
        let topFolders = place.files.map(\.root)
        let missingFolders = topFolders.filter { folder in reachableByID[folder.id] == nil }
        if isMostlyKept(contents) {
            // Any file that has not moved is still reported, by `SurveyComparison`.
            excuseAbsence(of: missingFolders)
        } else {
            findings.append(.init(item: place.item.holding(contents), changes: [place.change]))
            reportedIDs.formUnion((contents + missingFolders).map(\.id))
        }
    }

    /// Keeps missing volumes or folders from being reported as lost, by adding them to the items after the change.
    ///
    /// This hides no loss, because each file in them is still compared separately.
    private mutating func excuseAbsence(of missingFolders: [Item]) {
        for folder in missingFolders {
            // A folder that was found under a new name needs no excuse.
            let hasNewName = moves.newItemsByOldID[folder.id] != nil
            if hasNewName { continue }
            // If the survey does not list a folder's files, only the missing folder can show that they are lost.
            if folder.isSurveyedAsOneItem { continue }
            reachableByID[folder.id] = folder
        }
    }

    private func isMostlyKept(_ contents: [Item]) -> Bool {
        var keptCount = 0
        var totalCount = 0
        // A database would repeat the rows of its tables, and a sequence has no rows.
        for item in contents where ![.database, .sequence].contains(item.kind) {
            let size = item.count ?? 1
            totalCount += size
            let hasMoved = moves.newItemsByOldID[item.id] != nil
            // If the item's database server can still be read, its tables are compared later and will show any loss.
            if hasMoved || hasReadableServer(item) { keptCount += size }
        }
        return 2 * keptCount > totalCount
    }

    private func hasReadableServer(_ item: Item) -> Bool {
        guard let serverID = item.server,
            let server = reachableByID[serverID] ?? moves.newItemsByOldID[serverID]
        else {
            return false
        }
        return server.doubt == nil
    }
}

extension LabSurvey.Item {
    fileprivate var isSurveyedAsOneItem: Bool {
        let areFilesOnlyCounted = count != nil
        // A survey does not list the files in a folder that a program keeps rewriting. But if that program is a known
        // database server, the survey lists its tables, so the folder is not the only item.
        let hasNeitherFilesNorTables = isRewrittenByProgram && server == nil
        return areFilesOnlyCounted || hasNeitherFilesNorTables
    }

    /// Returns a copy that has the same id as the old item.
    fileprivate func named(like old: Self) -> Self {
        var item = self
        item.place = old.place
        item.kind = old.kind
        item.name = old.name
        item.within = old.within
        item.server = old.server
        return item
    }
}
