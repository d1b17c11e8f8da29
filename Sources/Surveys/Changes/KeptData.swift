/// The surveys before and after a change, reduced to the data that the change must keep.
///
/// Settings and programs are left out, and each renamed or moved item has its old name again. So
/// ``SurveyComparison`` can judge the two surveys in the same way as it judges a recovery.
package struct KeptData: Sendable {
    private typealias Item = LabSurvey.Item

    private(set) var before = LabSurvey()
    private(set) var after = LabSurvey()
    /// The losses that comparing two items cannot find, such as a volume that is no longer mounted.
    private(set) var findings: [SurveyComparison.ItemFinding] = []
    /// Describes a change on a machine that may not survive a reboot; nil if there is none.
    let changeOnAMachine: String?
    /// Describes an edited setting that may not survive a reboot; nil if there is none.
    let changedSetting: String?
    package let data: DataItems
    /// The items that were renamed or moved, by their old ids.
    package let moves: [String: LabSurvey.Item]
    private(set) var tables: [AlteredTable] = []
    /// The ids of the units that exited by themselves during the change, and that the change did not restart.
    let endedUnits: Set<String>
    /// The checksums of all commits, old and new, in the repositories that have received a push.
    private let commits: Set<UInt32>

    package init(from first: LabSurvey, to last: LabSurvey, origins: Origins, churn: Churn) {
        let earlier = first.itemsByID
        let impact = Impact(of: CaseHistory(), from: earlier, to: last.itemsByID, churn: churn)
        let allFiles = LabFile.all(in: first) + LabFile.all(in: last)
        let settings = allFiles.filter(origins.afterTheChange.isSetting)
        changeOnAMachine = impact.changeOnAMachine
        changedSetting = impact.changedSetting(among: Set(settings.map(\.item.id)))
        endedUnits = last.unitsThatEnded(since: first)
        commits = last.commitsOfPushedRepositories(since: earlier)

        data = DataItems(in: first, origins: origins)
        let located = LocatedData(data, from: first, to: last, origins: origins, churn: churn)
        moves = located.moves.found
        findings = located.findings

        let grownTables = tablesWithNewColumns(in: last, since: earlier)
        for old in first.items {
            let isUnreportedData = data.ids.contains(old.id) && !located.reportedIDs.contains(old.id)
            guard old.kind == .machine || isUnreportedData else { continue }
            if let new = located.laterVersion(of: old) {
                let otherTables = grownTables.filter { $0.table.id != old.id }
                add(old, as: new, origins: origins, grownTables: otherTables)
            } else {
                addMissing(old, earlier: earlier)
            }
        }
        before.unread = first.unread
        after.unread = last.unread
    }

    /// Adds the services that must run after a reboot.
    ///
    /// These are all services that ran after the change, and all units that ran before it and are still enabled.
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

    /// Returns the new tables and the tables with new columns, but not the tables that were renamed or moved.
    private func tablesWithNewColumns(in last: LabSurvey, since earlier: [String: Item]) -> [GrownTable] {
        let movedIDs = Set(moves.values.map(\.id))
        var grownTables: [GrownTable] = []
        for table in last.items(.table) where !movedIDs.contains(table.id) {
            let newColumns = table.columns(missingFrom: earlier[table.id])
            if !newColumns.isEmpty { grownTables.append(GrownTable(table: table, newColumns: newColumns)) }
        }
        return grownTables
    }

    /// Adds an item that is gone to ``before`` only, so that the comparison reports it as lost.
    private mutating func addMissing(_ old: Item, earlier: [String: Item]) {
        // A sequence is dropped together with its column, so it is not a loss of its own.
        guard old.kind != .sequence else { return }
        // The files of a server may disappear, because the server's data is read and compared directly.
        if old.isWhole, let serverID = old.server, earlier[serverID] != nil { return }
        before.items.append(old.onlyContent)
    }

    /// Adds both versions of an item, without the differences that a change is allowed to make.
    private mutating func add(_ first: Item, as last: Item, origins: Origins, grownTables: [GrownTable]) {
        var old = first.onlyContent
        var new = last.onlyContent
        switch old.kind {
        case .table:
            addTable(old, as: new, grownTables: grownTables)
            return
        case .file:
            // A text file that has only gained lines has lost nothing.
            if let oldLines = old.lines, let newLines = new.lines, oldLines.count(missingFrom: newLines) == 0
            {
                new.facts = old.facts
            }
        case .secret:
            old.parts = Self.fieldsToCompare(ofSecret: old, with: new, origins: origins)
        default: break
        }
        before.items.append(old)
        after.items.append(new)
    }

    /// Returns the fields of a secret that the change may have lost.
    ///
    /// A field of a Kubernetes Secret counts only if one of its generated words, such as a password, is gone.
    /// A field of any other secret counts unless it was renamed.
    private static func fieldsToCompare(ofSecret old: Item, with new: Item, origins: Origins)
        -> [String: String]
    {
        if old.words != nil {
            let lostWords = origins.generatedWords(of: old).filter { _, words in
                !words.isSubset(of: new.plainWords)
            }
            return old.parts.filter { field, _ in lostWords[field] != nil }
        }
        let newFields = new.parts.filter { field, _ in old.parts[field] == nil }
        let digestsOfNewFields = Set(newFields.values)
        return old.parts.filter { field, digest in
            let isRenamed = new.parts[field] == nil && digestsOfNewFields.contains(digest)
            return !isRenamed
        }
    }

    /// Adds both versions of a table, and reports the losses that a comparison of its rows cannot find.
    private mutating func addTable(_ first: Item, as last: Item, grownTables: [GrownTable]) {
        let table = AlteredTable(from: first, to: last, beside: grownTables)
        tables.append(table)
        checkAttachment(of: first, as: last)
        var old = first
        var new = table.new
        if new.about["unlogged"] != nil, old.about["unlogged"] == nil {
            report(.leftBehind("is unlogged now, so a crash empties it"), of: old)
            return
        }
        // A table that has become partitioned shows no rows of its own.
        let hasLostRowCount = (old.count ?? 0) > 0 && new.count == nil
        if table.isOnlyCounted || hasLostRowCount {
            findings.append(.init(item: old, doubt: .onlyCounted))
            new.rows = nil
        }
        old.emptyRows(thatFollow: commits, in: new)
        old.absentColumns = Set(table.dropped + table.moved.keys)
        for column in table.dropped {
            report(.lostColumn(column, values: old.values(of: column)?.values.count), of: old)
        }
        before.items.append(old)
        after.items.append(new)
    }

    /// Reports a partition that was detached from its table.
    ///
    /// A detached partition keeps its rows, but the app no longer finds them.
    private mutating func checkAttachment(of old: Item, as new: Item) {
        guard let parentName = old.partitionOf?.last else { return }
        var parent = old
        parent.name = parentName
        let newParentName = moves[parent.id]?.name ?? parentName
        if new.partitionOf?.contains(newParentName) != true {
            report(.leftBehind("is detached, so \(parentName) no longer has its rows"), of: old)
        }
    }

    private mutating func report(_ change: ItemChange, of item: Item) {
        findings.append(.init(item: item, changes: [change]))
    }
}

extension LabSurvey {
    /// Returns the ids of the units that ran in the earlier survey, and have since exited by themselves.
    ///
    /// A unit that was restarted in between has another start time, and is left out.
    fileprivate func unitsThatEnded(since earlier: LabSurvey) -> Set<String> {
        let running = earlier.items(.unit).filter { $0.states.contains(.runs) }
        let startTimes = Set(running.compactMap { $0.about["start"] })
        let ended = items(.unit).filter { unit in
            unit.hasEndedByItself && startTimes.contains(unit.about["start", default: ""])
        }
        return Set(ended.map(\.id))
    }
}
