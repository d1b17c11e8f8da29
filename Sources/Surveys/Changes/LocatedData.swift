/// Finds out where each item of data is after a change: in its old place, in a new place, or nowhere.
struct LocatedData {
    private typealias Item = LabSurvey.Item

    /// The items after the change, by their ids.
    ///
    /// The data in a ``DesertedPlace`` is left out, because its service can no longer reach it.
    private var later: [String: Item]
    private(set) var moves: Moves
    /// One finding for each deserted place that has lost at least half of its data.
    private(set) var findings: [SurveyComparison.ItemFinding] = []
    /// The ids of the items that ``findings`` already covers, so that they are not reported twice.
    private(set) var reportedIDs: Set<String> = []

    init(_ data: DataItems, from first: LabSurvey, to last: LabSurvey, origins: Origins, churn: Churn) {
        let deserted = DesertedPlace.all(of: data, from: first, to: last, origins: origins)
        var reachable = last.itemsByID
        for item in data.contents(of: deserted.flatMap(\.files)) { reachable[item.id] = nil }
        later = reachable

        let oldIDs = Set(first.items.map(\.id))
        let missing = data.contents.filter { reachable[$0.id] == nil && !churn.isPassing($0) }
        let newItems = last.items.filter { !oldIDs.contains($0.id) && $0.looksLike == nil }
        moves = Moves(of: missing, among: newItems)
        moves.remove { oldID in reachable[oldID] != nil }

        for place in deserted { judge(place, contents: data.contents(of: place.files)) }
        moves.remove(where: reportedIDs.contains)
    }

    /// Returns the later version of an item, or nil if the item is gone.
    ///
    /// An item that was renamed or moved gets its old name back, so that the two versions can be compared.
    func laterVersion(of old: LabSurvey.Item) -> LabSurvey.Item? {
        later[old.id] ?? moves.found[old.id]?.named(like: old)
    }

    /// Reports a deserted place as one finding, unless most of its data was found again.
    ///
    /// If most data was found, the comparison later names each lost item, and does not name the place.
    private mutating func judge(_ place: DesertedPlace, contents: [Item]) {
        let missingRoots = place.files.map(\.root).filter { later[$0.id] == nil }
        guard isMostlyKept(contents) else {
            findings.append(.init(item: place.item, changes: [place.change]))
            reportedIDs.formUnion((contents + missingRoots).map(\.id))
            return
        }
        for root in missingRoots where moves.found[root.id] == nil && !root.hasOwnContent {
            later[root.id] = root
        }
    }

    /// Whether more than half of the rows, keys and files in these items still exist.
    private func isMostlyKept(_ contents: [Item]) -> Bool {
        var kept = 0
        var total = 0
        for item in contents where ![.database, .sequence].contains(item.kind) {
            let size = item.count ?? 1
            total += size
            if moves.found[item.id] != nil || hasReadableServer(item) { kept += size }
        }
        return 2 * kept > total
    }

    /// Whether the item belongs to a server that still exists, and that the later survey has read in full.
    private func hasReadableServer(_ item: Item) -> Bool {
        guard let serverID = item.server, let server = later[serverID] ?? moves.found[serverID] else {
            return false
        }
        return server.doubt == nil
    }
}

extension LabSurvey.Item {
    /// Whether the survey records this folder as one item, and does not list the files in it.
    fileprivate var hasOwnContent: Bool { count != nil || (isWhole && server == nil) }

    /// Returns a copy that has the name and the location of the old item, and therefore the same id.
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
