/// The data that a change must keep, as two surveys for ``SurveyComparison``.
///
/// Both leave out settings and programs. A renamed or moved item keeps its old name, so that it does not look lost.
package struct KeptData: Sendable {
    private typealias Item = LabSurvey.Item

    private(set) var before = LabSurvey()
    private(set) var after = LabSurvey()
    /// The losses that ``SurveyComparison`` cannot find by itself, such as a volume that is no longer mounted.
    private(set) var findings: [SurveyComparison.ItemFinding] = []
    /// A reason to test a reboot, such as `db: file /etc/fstab has changed`; nil if only data has changed on the machines.
    let changeOnAMachine: String?
    /// Names one edited or new setting, such as a ConfigMap; nil if no setting has changed.
    ///
    /// This is a reason to test a reboot, because a program may read the setting only when it starts.
    let changedSetting: String?
    package let data: DataItems
    /// The items that were renamed or moved, by their old ids.
    package let moves: [String: LabSurvey.Item]
    /// The ids of the files that are still stored, but that a container no longer sees.
    let hiddenIDs: Set<String>
    private(set) var tables: [AlteredTable] = []
    /// The tables in which rows have come back with new ids, or point to such rows.
    private(set) var renumbered: [RenumberedTable] = []
    /// The ids of the systemd units that exited by themselves during the change.
    ///
    /// Restarted units are left out.
    let endedUnits: Set<String>
    let newVersion: NewVersion
    private let commitsOfPushedRepositories: Set<UInt32>

    package init(from first: LabSurvey, to last: LabSurvey, origins: Origins, churn: Churn) {
        let first = first.withoutCountersOfRepositories(addedIn: last)
        let earlier = first.itemsByID
        let impact = Impact(of: CaseHistory(), from: earlier, to: last.itemsByID, churn: churn)
        changeOnAMachine = impact.changeOnAMachine
        changedSetting = impact.changedSetting(
            among: Self.idsOfSettings(in: [first, last], origins: origins))
        newVersion = NewVersion(edits: origins.edits, from: earlier, to: last)
        endedUnits = last.unitsThatEnded(since: first)
        commitsOfPushedRepositories = last.commitsOfPushedRepositories(since: earlier)

        data = DataItems(in: first, origins: origins)
        let located = LocatedData(data, from: first, to: last, origins: origins, churn: churn)
        moves = located.moves.newItemsByOldID
        findings = located.findings
        hiddenIDs = located.hiddenIDs

        let grownTables = tablesWithNewColumns(in: last, since: earlier)
        addMachinesAndData(of: first, located: located, origins: origins, grownTables: grownTables)
        findRowsWithNewIDs(churn: churn)
        before.unread = first.unread
        after.unread = last.unread
    }

    private mutating func findRowsWithNewIDs(churn: Churn) {
        let positions = Dictionary(zip(after.items.map(\.id), after.items.indices)) { first, _ in first }
        let versions = before.items(.table).compactMap { old in
            positions[old.id].map { (old: old, new: after.items[$0]) }
        }
        for (_, tables) in Dictionary(grouping: versions, by: { $0.old.parentID ?? "" }).sorted(by: {
            $0.key < $1.key
        }) {
            guard let renumbering = Renumbering(tables, churn: churn) else { continue }
            for table in renumbering.tables {
                if let position = positions[table.old.id] { after.items[position] = table.asBefore }
            }
            renumbered += renumbering.tables.filter { !$0.newIDs.isEmpty || $0.followers > 0 }
            findings += renumbering.findings
        }
    }

    private static func idsOfSettings(in surveys: [LabSurvey], origins: Origins) -> Set<String> {
        let files = surveys.flatMap { LabFile.all(in: $0) }
        return Set(files.filter(origins.afterTheChange.isSetting).map(\.item.id))
    }

    private mutating func addMachinesAndData(
        of first: LabSurvey, located: LocatedData, origins: Origins, grownTables: [GrownTable]
    ) {
        let earlier = first.itemsByID
        for old in first.items {
            // If a whole volume or folder is already reported as lost, its items must not be reported again.
            let isDataToCompare = data.ids.contains(old.id) && !located.reportedIDs.contains(old.id)
            guard old.kind == .machine || isDataToCompare else { continue }
            if let new = located.laterVersion(of: old) {
                let otherTables = grownTables.filter { $0.table.id != old.id }
                add(old, as: new, origins: origins, grownTables: otherTables)
            } else {
                addMissing(old, earlier: earlier)
            }
        }
    }

    /// Adds the services from before a reboot to ``before``, and those from after the reboot to ``after``.
    ///
    /// - Parameters:
    ///   - changed: The survey just before the reboot, when the change is already applied.
    ///   - booted: The survey after the reboot.
    package mutating func addServices(of changed: LabSurvey, booted: LabSurvey, churn: Churn) {
        let kinds: Set<LabSurvey.Kind> = [.unit, .timer, .container, .workload, .port, .firewall]
        for item in changed.items where kinds.contains(item.kind) {
            // Skip a service that is slow to start even in a quiet run, because the change is not to blame for that.
            guard !churn.boot.late.contains(item.label) else { continue }
            before.items.append(item)
        }
        after.items += booted.items.filter { kinds.contains($0.kind) }
    }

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
        if old.isStorageOfServer, let serverID = old.server, earlier[serverID] != nil { return }
        let tables = old.kind == .database ? data.contents.filter { $0.parentID == old.id } : []
        before.items.append(old.onlyContent.holding(tables.filter { moves[$0.id] == nil }))
    }

    /// Harmless differences, such as new lines in a file, are removed before the two versions are added.
    private mutating func add(_ oldItem: Item, as newItem: Item, origins: Origins, grownTables: [GrownTable])
    {
        var old = oldItem.onlyContent
        var new = newItem.onlyContent
        switch old.kind {
        case .table:
            addTable(old, as: new, grownTables: grownTables)
            return
        case .file where Self.hasKeptAllLines(old, in: new):
            // Added lines are no loss. Copying the old digest and size makes the two versions equal.
            new.facts = old.facts
        case .secret:
            old.parts = Self.fieldsToCompare(ofSecret: old, with: new, origins: origins)
        default: break
        }
        before.items.append(old)
        after.items.append(new)
    }

    private static func hasKeptAllLines(_ old: Item, in new: Item) -> Bool {
        guard let oldLines = old.lines, let newLines = new.lines else { return false }
        return oldLines.count(missingFrom: newLines) == 0
    }

    /// Returns the digests of those fields of the old secret for which a difference means lost data.
    private static func fieldsToCompare(ofSecret old: Item, with new: Item, origins: Origins)
        -> [String: String]
    {
        // Every value in Vault is data. Only the name of its field may change.
        guard old.isKubernetesSecret else { return fieldsNotRenamed(of: old, in: new) }
        // A Kubernetes Secret also contains settings, which may change. Only the loss of a password or a key matters.
        return fieldsWithLostPasswords(of: old, in: new, origins: origins)
    }

    /// Any long word that is not in Git is taken for a password, which is not lost if it has moved to another field.
    private static func fieldsWithLostPasswords(of old: Item, in new: Item, origins: Origins)
        -> [String: String]
    {
        let wordsByField = origins.generatedWords(of: old)
        return old.parts.filter { field, _ in
            guard let generatedWords = wordsByField[field] else { return false }
            return !generatedWords.isSubset(of: new.plainWords)
        }
    }

    private static func fieldsNotRenamed(of old: Item, in new: Item) -> [String: String] {
        let newFields = new.parts.filter { field, _ in old.parts[field] == nil }
        let digestsOfNewFields = Set(newFields.values)
        return old.parts.filter { field, digest in
            let isRenamed = new.parts[field] == nil && digestsOfNewFields.contains(digest)
            return !isRenamed
        }
    }

    private mutating func addTable(_ old: Item, as new: Item, grownTables: [GrownTable]) {
        let table = AlteredTable(from: old, to: new, beside: grownTables)
        tables.append(table)
        reportIfDetached(old, as: new)
        // PostgreSQL empties an unlogged table after a crash. So the whole table is reported, and no row is compared.
        let hasBecomeUnlogged = new.about["unlogged"] != nil && old.about["unlogged"] == nil
        if hasBecomeUnlogged {
            report(.leftBehind("is unlogged now, so a crash empties it"), of: old)
        } else {
            addForComparingRows(table)
        }
    }

    private mutating func addForComparingRows(_ table: AlteredTable) {
        var old = table.old
        var new = table.new
        // If the change has split the table into partitions, the table itself has no row count any more.
        // Its rows then cannot be compared.
        let hasLostRowCount = (old.count ?? 0) > 0 && new.count == nil
        if table.isOnlyCounted || hasLostRowCount {
            findings.append(.init(item: old, doubt: .onlyCounted))
            new.rows = nil
        }
        // After a push, a Git server such as Gitea updates the commit ids in its tables, which is no loss. Set the old
        // cells of those rows to NULL, because the comparison lets a NULL cell get any value.
        old.emptyRows(thatFollow: commitsOfPushedRepositories, in: new)
        // Do not compare moved or dropped columns. A moved column is no loss, and a dropped column is reported below.
        old.absentColumns = Set(table.dropped + table.moved.keys)
        for column in table.dropped {
            report(.lostColumn(column, values: old.values(of: column)?.values.count), of: old)
        }
        before.items.append(old)
        after.items.append(new)
    }

    /// A detached partition keeps its rows, but the app no longer finds them.
    private mutating func reportIfDetached(_ old: Item, as new: Item) {
        guard let parentName = old.partitionOf?.last else { return }
        let newParentName = nameAfterTheChange(ofTable: parentName, beside: old)
        let isStillAttached = new.partitionOf?.contains(newParentName) == true
        if !isStillAttached {
            report(.leftBehind("is detached, so \(parentName) no longer has its rows"), of: old)
        }
    }

    /// `neighbour` is any table of the same database.
    private func nameAfterTheChange(ofTable oldName: String, beside neighbour: Item) -> String {
        var table = neighbour
        table.name = oldName
        return moves[table.id]?.name ?? oldName
    }

    private mutating func report(_ change: ItemChange, of item: Item) {
        findings.append(.init(item: item, changes: [change]))
    }
}

extension LabSurvey {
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
