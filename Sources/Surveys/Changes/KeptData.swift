/// The surveys before and after a change, cut down to what the change must keep.
///
/// Settings and programs are left out, and all that was renamed or moved has its old name again. So
/// ``SurveyComparison`` can judge them as it judges a recovery.
package struct KeptData: Sendable {
    private typealias Item = LabSurvey.Item

    private(set) var before = LabSurvey(), after = LabSurvey()
    /// The losses that comparing two items cannot find, such as a volume that is no longer mounted.
    private(set) var findings: [SurveyComparison.ItemFinding] = []
    /// Why the change may not survive a boot.
    let changeOnAMachine: String?, changedSetting: String?
    package let data: DataItems
    /// The items that were renamed or moved, by their old ids.
    package let moves: [String: LabSurvey.Item]
    private(set) var tables: [AlteredTable] = []
    /// The ids of the units that the change has not restarted, and that have ended by themselves meanwhile.
    let endedUnits: Set<String>
    /// The old and the new commits of the repositories that were pushed to.
    private let commits: Set<UInt32>

    package init(from first: LabSurvey, to last: LabSurvey, origins: Origins, churn: Churn) {
        let earlier = first.itemsByID
        var later = last.itemsByID
        let impact = Impact(of: CaseHistory(), from: earlier, to: later, churn: churn)
        let settings = (LabFile.all(in: first) + LabFile.all(in: last)).filter(
            origins.afterTheChange.isSetting)
        changeOnAMachine = impact.changeOnAMachine
        changedSetting = impact.changedSetting(among: Set(settings.map(\.item.id)))
        let data = DataItems(in: first, origins: origins)
        self.data = data
        endedUnits = last.unitsThatEnded(since: first)
        let pushed = last.items(.repository).filter { $0.count ?? 0 > earlier[$0.id]?.count ?? .max }
        commits = Set(pushed.flatMap { $0.rows?.values ?? [] })

        let deserted = DesertedPlace.all(of: data, from: first, to: last, origins: origins)
        for item in data.contents(of: deserted.flatMap(\.files)) { later[item.id] = nil }
        var moves = Moves(
            of: data.contents.filter { later[$0.id] == nil && !churn.isPassing($0) },
            among: last.items.filter { earlier[$0.id] == nil && $0.looksLike == nil })
        moves.remove { later[$0] != nil }

        // A place that has lost most of its data is one finding. In any other, each loss is named.
        var reported: Set<String> = []
        for place in deserted {
            let contents = data.contents(of: place.files)
            let roots = place.files.map(\.root).filter { later[$0.id] == nil }
            if Self.isMostlyKept(contents, moves: moves.found, later: later) {
                for root in roots where moves.found[root.id] == nil && !root.hasOwnContent {
                    later[root.id] = root
                }
            } else {
                findings.append(.init(item: place.item, changes: [place.change]))
                reported.formUnion((contents + roots).map(\.id))
            }
        }
        moves.remove(where: reported.contains)
        self.moves = moves.found

        let taken = Set(moves.found.values.map(\.id))
        let grown = last.items(.table).filter { !taken.contains($0.id) }
            .map { (table: $0, columns: $0.columns(missingFrom: earlier[$0.id])) }.filter {
                !$0.columns.isEmpty
            }
        for old in first.items
        where old.kind == .machine || data.ids.contains(old.id) && !reported.contains(old.id) {
            if let new = later[old.id] ?? moves.found[old.id]?.named(like: old) {
                add(old, as: new, origins: origins, grownTables: grown.filter { $0.table.id != old.id })
            } else if old.kind != .sequence, !old.isWhole || old.server.flatMap({ earlier[$0] }) == nil {
                // A sequence goes with its column, and a server's reader answers for its files.
                before.items.append(old.onlyContent)
            }
        }
        before.unread = first.unread
        after.unread = last.unread
    }

    /// Also demands what a boot must bring back: all that ran after the change, and all old units that are still enabled.
    package mutating func addServices(of changed: LabSurvey, base: LabSurvey, booted: LabSurvey, churn: Churn)
    {
        let kinds: Set<LabSurvey.Kind> = [.unit, .timer, .container, .workload, .port, .firewall]
        let ran = Set(base.items(.unit).filter { $0.states.contains(.runs) }.map(\.id))
        let wereEnabled = Set(base.items.filter { $0.states.contains(.startsAtBoot) }.map(\.id))
        let endedUnits = changed.unitsThatEnded(since: base)
        for var item in changed.items where kinds.contains(item.kind) {
            guard !churn.boot.late.contains(item.label) else { continue }
            let isStopped = item.states == [.startsAtBoot] && !endedUnits.contains(item.id)
            if isStopped, ran.contains(item.id), wereEnabled.contains(item.id) { item.states.append(.runs) }
            before.items.append(item)
        }
        after.items += booted.items.filter { kinds.contains($0.kind) }
    }

    private static func isMostlyKept(_ contents: [Item], moves: [String: Item], later: [String: Item]) -> Bool
    {
        var kept = 0
        var all = 0
        for item in contents where ![.database, .sequence].contains(item.kind) {
            let server = item.server.flatMap { later[$0] ?? moves[$0] }
            let isKept = moves[item.id] != nil || server != nil && server?.doubt == nil
            all += item.count ?? 1
            kept += isKept ? item.count ?? 1 : 0
        }
        return 2 * kept > all
    }

    /// A detached partition keeps its rows, but the app no longer finds them.
    private mutating func checkAttachment(of old: Item, as new: Item) {
        guard let name = old.partitionOf?.last else { return }
        var parent = old
        parent.name = name
        guard new.partitionOf?.contains(moves[parent.id]?.name ?? name) != true else { return }
        findings.append(
            .init(item: old, changes: [.leftBehind("is detached, so \(name) no longer has its rows")]))
    }

    private mutating func add(
        _ first: Item, as last: Item, origins: Origins, grownTables: [(table: Item, columns: [String])]
    ) {
        var old = first.onlyContent
        var new = last.onlyContent
        switch old.kind {
        case .table:
            let table = AlteredTable(from: old, to: new, beside: grownTables)
            tables.append(table)
            checkAttachment(of: old, as: new)
            new = table.new
            if new.about["unlogged"] != nil, old.about["unlogged"] == nil {
                findings.append(
                    .init(item: old, changes: [.leftBehind("is unlogged now, so a crash empties it")]))
                return
            }
            // A table that has become partitioned shows no rows of its own.
            if table.isOnlyCounted || old.count ?? 0 > 0 && new.count == nil {
                findings.append(.init(item: old, doubt: .onlyCounted))
                new.rows = nil
            }
            old.emptyRows(thatFollow: commits, in: new)
            old.absentColumns = Set(table.dropped + table.moved.keys)
            findings += table.dropped.map {
                .init(item: old, changes: [.lostColumn($0, values: old.values(of: $0)?.values.count)])
            }
        case .file:
            // A text that has only gained lines has lost nothing.
            if let was = old.lines, let now = new.lines, was.count(missingFrom: now) == 0 {
                new.facts = old.facts
            }
        case .secret where old.words != nil:
            let lost = origins.generatedWords(of: old).filter { !$1.isSubset(of: new.plainWords) }
            old.parts = old.parts.filter { lost[$0.key] != nil }
        case .secret:
            let renamed = Set(new.parts.filter { old.parts[$0.key] == nil }.values)
            old.parts = old.parts.filter { new.parts[$0] != nil || !renamed.contains($1) }
        default: break
        }
        before.items.append(old)
        after.items.append(new)
    }
}

extension LabSurvey.Item {
    /// Whether it is a folder whose files are no items.
    fileprivate var hasOwnContent: Bool { count != nil || isWhole && server == nil }

    /// Lets those rows change in which a Git server has replaced one commit by another, such as its statistics.
    fileprivate mutating func emptyRows(thatFollow commits: Set<UInt32>, in later: Self) {
        guard !commits.isEmpty, columns == later.columns, let width = columns?.count, width > 1,
            let was = cells?.values, let now = later.cells?.values, was != now
        else { return }
        let starts = Dictionary(stride(from: 0, to: now.count, by: width).map { (now[$0], $0) }) { $1 }
        for start in stride(from: 0, to: was.count, by: width) {
            guard let other = starts[was[start]] else { continue }
            let pairs = zip(was[start..<start + width], now[other...])
            guard pairs.contains(where: { $0 != $1 && commits.contains($0) && commits.contains($1) }) else {
                continue
            }
            for index in start + 1..<start + width { cells?.values[index] = Cells.null }
        }
    }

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

extension LabSurvey {
    /// The ids of the units that ran in an earlier survey, and have ended by themselves without a restart in between.
    fileprivate func unitsThatEnded(since earlier: LabSurvey) -> Set<String> {
        let running = earlier.items(.unit).filter { $0.states.contains(.runs) }
        let starts = Set(running.compactMap { $0.about["start"] })
        let ended = items(.unit).filter {
            $0.hasEndedByItself && starts.contains($0.about["start", default: ""])
        }
        return Set(ended.map(\.id))
    }
}
