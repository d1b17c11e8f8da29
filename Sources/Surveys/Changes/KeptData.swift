/// The surveys before and after a change, reduced to the data that the change must keep.
///
/// Settings and programs are left out. In ``after``, each renamed or moved item has its old name, so that it does not
/// look lost. ``SurveyComparison`` can then compare ``before`` and ``after`` as it does after a recovery.
package struct KeptData: Sendable {
    private typealias Item = LabSurvey.Item

    private(set) var before = LabSurvey()
    private(set) var after = LabSurvey()
    /// The losses that a comparison of ``before`` and ``after`` would miss, such as a volume that is no longer mounted.
    private(set) var findings: [SurveyComparison.ItemFinding] = []
    /// Describes something that the change has done to a machine, so that a reboot must be tested; nil if there is nothing.
    let changeOnAMachine: String?
    /// Describes a setting that the change has edited, so that a reboot must be tested; nil if there is none.
    ///
    /// A running program may keep the old value, so that a mistake shows only at its next start.
    let changedSetting: String?
    package let data: DataItems
    /// The items that were renamed or moved, by their old ids.
    package let moves: [String: LabSurvey.Item]
    private(set) var tables: [AlteredTable] = []
    /// The ids of the units that exited by themselves during the change, and that the change did not restart.
    let endedUnits: Set<String>
    /// The checksums of all commits, old and new, of the Git repositories that have gained commits during the change.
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
        moves = located.moves.newItemsByOldID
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

    /// Adds services to ``before`` and ``after``, so that the comparison reports those that are missing after a reboot.
    ///
    /// Each service that ran after the change must run after the reboot. So must a unit that the change has stopped but
    /// not disabled. The three surveys are from before the change (`base`), after it (`changed`), and after the reboot.
    package mutating func addServices(of changed: LabSurvey, base: LabSurvey, booted: LabSurvey, churn: Churn)
    {
        let kinds: Set<LabSurvey.Kind> = [.unit, .timer, .container, .workload, .port, .firewall]
        let ranBefore = Set(base.items(.unit).filter { $0.states.contains(.runs) }.map(\.id))
        let wereEnabled = Set(base.items.filter { $0.states.contains(.startsAtBoot) }.map(\.id))
        let endedUnits = changed.unitsThatEnded(since: base)
        for var item in changed.items where kinds.contains(item.kind) {
            // A service that also fails to start when the healthy lab boots says nothing about the change.
            guard !churn.boot.late.contains(item.label) else { continue }
            let isStoppedByChange = item.states == [.startsAtBoot] && !endedUnits.contains(item.id)
            if isStoppedByChange, ranBefore.contains(item.id), wereEnabled.contains(item.id) {
                item.states.append(.runs)
            }
            before.items.append(item)
        }
        after.items += booted.items.filter { kinds.contains($0.kind) }
    }

    /// Returns the new tables and the tables with new columns.
    ///
    /// A table that is only an old table under another name, or in another database, is left out.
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
        // A database drops a sequence together with the column that uses it. Only the column is reported as lost.
        guard old.kind != .sequence else { return }
        // The files in which a database server stores its data may disappear. Its tables are compared instead.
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
    /// For a Kubernetes Secret, these are the fields that had a generated word, such as a password, which is now in no
    /// field of the Secret. For any other secret, they are all fields except those that were only renamed.
    private static func fieldsToCompare(ofSecret old: Item, with new: Item, origins: Origins)
        -> [String: String]
    {
        // Only a Kubernetes Secret has `words`.
        if old.words != nil {
            let fieldsWithLostWords = origins.generatedWords(of: old).filter { _, words in
                !words.isSubset(of: new.plainWords)
            }
            return old.parts.filter { field, _ in fieldsWithLostWords[field] != nil }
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
        reportIfDetached(first, as: last)
        var old = first
        var new = table.new
        // PostgreSQL empties an unlogged table after a crash. So the whole table is reported, and no row is compared.
        if new.about["unlogged"] != nil, old.about["unlogged"] == nil {
            report(.leftBehind("is unlogged now, so a crash empties it"), of: old)
            return
        }
        // For a partitioned table, the survey counts the rows of each partition, and has no count for the table.
        let hasLostRowCount = (old.count ?? 0) > 0 && new.count == nil
        if table.isOnlyCounted || hasLostRowCount {
            findings.append(.init(item: old, doubt: .onlyCounted))
            new.rows = nil
        }
        old.emptyRows(thatFollow: commits, in: new)
        // The comparison skips these columns. A moved column is no loss, and a dropped column is reported here.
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
    private mutating func reportIfDetached(_ old: Item, as new: Item) {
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
