import Basics

/// The effects of a change that lose no data.
///
/// Effects that also happen in a quiet run are left out.
package struct HarmlessEffects {
    private typealias Item = LabSurvey.Item

    /// The survey before the change.
    let first: LabSurvey
    /// The survey after the change.
    let last: LabSurvey
    private let earlierByID: [String: Item]
    private let laterByID: [String: Item]
    package let kept: KeptData
    private let origins: Origins
    package let churn: Churn

    package init(from first: LabSurvey, to last: LabSurvey, origins: Origins, churn: Churn) {
        self.first = first
        self.last = last
        kept = KeptData(from: first, to: last, origins: origins, churn: churn)
        self.origins = origins
        self.churn = churn
        earlierByID = first.itemsByID
        laterByID = last.itemsByID
    }

    /// All harmless effects, before the effects on the files of one folder are joined for the report.
    package var each: [Effect] {
        let onIDs = kept.renumbered.map { table in
            let words = ItemChange.newIDs(table.newIDs.count).words(for: .table)
            let ofFollowers = "\(table.followers.counting("row")) updated to point to new ids"
            return Effect(.changed, table.old, table.newIDs.isEmpty ? ofFollowers : words)
        }
        let onTables = kept.tables.flatMap(effects) + onIDs
        let onOldItems = first.items.filter(isWorthListing).compactMap(effect)
        let onPackageFiles = packageFileEffects
        let packageFileLabels = Set(onPackageFiles.map(\.item.label))
        let otherAdditions = outermostAdditions.filter { !packageFileLabels.contains($0.item.label) }
        return onTables + packageEffects + onOldItems + onPackageFiles + otherAdditions
    }

    /// The new labels of a chart's version, as one effect.
    ///
    /// They change nothing that runs, so ``each`` lacks them.
    package var chartVersions: [Effect] {
        [ChartVersions.effect(from: first.items, to: laterByID)].compactMap(\.self)
    }

    /// The labels of the systemd units that exited by themselves while the change was applied.
    package var endedUnits: [String] { kept.endedUnits.sorted() }

    /// Whether nothing has changed on a machine that may affect its boot, except in the built-in cluster's own folders.
    var leavesMachinesAlone: Bool {
        let impact = Impact(of: CaseHistory(), from: earlierByID, to: laterByID, churn: churn)
        guard let (changed, added) = impact.changesOnMachines else { return false }
        return (changed + added).allSatisfy { origins.ofTheBase.contains(where: $0.name.isAt) }
    }

    /// The paths of the settings files that the change has written, by their machines.
    package var writtenFiles: [String: Set<String>] {
        var paths: [String: Set<String>] = [:]
        for file in LabFile.all(in: last) where isWrittenSetting(file.item) {
            paths[file.machine, default: []].insert(file.path)
        }
        return paths
    }

    /// Prepares effects for the report.
    ///
    /// Many equal effects on the files of one folder become one effect. New images come first, and files last.
    package static func listing(_ effects: [Effect]) -> [Effect] {
        let joined = Effect.joiningFiles(effects)
        func rank(_ effect: Effect) -> Int {
            let beginsWithImage =
                effect.item.kind == .definition && effect.detail.starts(with: /(\S+ ){1,2}→\s/)
            return beginsWithImage ? 0 : effect.item.kind.isInFolder ? 2 : 1
        }
        return joined.sorted { rank($0) < rank($1) }
    }

    /// The columns that the change has made mandatory in existing tables, each with the present id of its table.
    ///
    /// An `INSERT` without such a column worked before the change, and fails now.
    package var newlyRequiredColumns: [(label: String, table: LabSurvey.Item, tableID: String)] {
        kept.tables.flatMap { table in
            let id = kept.moves[table.old.id]?.id ?? table.old.id
            return table.newlyRequired.map { (table.old.label(of: .column($0)), table.old, id) }
        }
    }

    /// Whether the change has touched more than databases, so that an app may have new code.
    ///
    /// A new file, such as a migration, is no code of an app unless something was restarted.
    package var mayAlterCode: Bool {
        first.hasRestarted(by: last)
            || each.contains { $0.item.server == nil && !($0.kind == .added && $0.item.kind.isInFolder) }
    }

    /// The labels of the columns in which rows that were inserted again have got the time of the change.
    package var columnsWithNewTimes: [String] {
        kept.renumbered.flatMap { table in table.newTimes.sorted().map { table.old.label(of: .column($0)) } }
    }

    private func isWrittenSetting(_ item: Item) -> Bool {
        let isSettingsFile = item.kind == .file && !kept.data.ids.contains(item.id)
        guard isSettingsFile, isWorthListing(item) else { return false }
        let changesInQuietRun = churn.added.contains(item.id) || churn.changes[item.id] != nil
        let isNewOrEdited = earlierByID[item.id]?.facts != item.facts
        return isNewOrEdited && !changesInQuietRun
    }

    private func isWorthListing(_ item: Item) -> Bool {
        let isCacheOrBackup = item.looksLike != nil
        if isCacheOrBackup || item.isStorageOfServer { return false }
        let comesAndGoesByItself = churn.isPassing(item)
        let isOfBuiltInCluster = origins.ofTheBase.contains(where: item.name.isAt)
        return !comesAndGoesByItself && !isOfBuiltInCluster
    }

    // MARK: Tables and packages

    private func effects(on table: AlteredTable) -> [Effect] {
        var effects: [Effect] = []
        for (column, newName) in table.renamed.sorted(by: <) {
            effects.append(Effect(.changed, column: column, of: table.old, "renamed to \(newName)"))
        }
        for (column, otherTable) in table.moved.sorted(by: <) {
            effects.append(Effect(.changed, column: column, of: table.old, "moved to \(otherTable)"))
        }
        for (partition, count) in table.movedRows.sorted(by: <) {
            effects.append(Effect(.changed, table.old, "\(count.counting("row")) moved to \(partition)"))
        }
        for column in table.added {
            effects.append(Effect(.added, column: column, of: table.old))
        }
        return effects
    }

    private var packageEffects: [Effect] {
        var effects: [Effect] = []
        for root in first.items {
            guard let oldVersions = root.packages, let newVersions = laterByID[root.id]?.packages else {
                continue
            }
            let names = Set(oldVersions.keys).union(newVersions.keys)
            for name in names.sorted() where oldVersions[name] != newVersions[name] {
                let item = Item(.definition, Item.packagePrefix + name, in: root.place)
                effects.append(Self.effect(onPackage: item, from: oldVersions[name], to: newVersions[name]))
            }
        }
        return effects
    }

    private static func effect(onPackage item: Item, from oldVersion: String?, to newVersion: String?)
        -> Effect
    {
        guard let newVersion else { return Effect(.removed, item, "removed") }
        guard let oldVersion else { return Effect(.added, item, newVersion) }
        return Effect(.changed, item, "was \(oldVersion), is \(newVersion)")
    }

    private var packageFileEffects: [Effect] {
        let findings = last.items.flatMap(\.packageFindings).filter { churn.changes[$0.item.id] == nil }
        return findings.map { finding in
            let isGone = finding.changes == [.gone]
            return isGone
                ? Effect(.removed, finding.item, "removed") : Effect(.changed, finding.item, "edited")
        }
    }

    // MARK: Items that existed before the change

    private func effect(on old: Item) -> Effect? {
        if let moved = kept.moves[old.id] { return move(of: old, to: moved) }
        guard let new = laterByID[old.id] else { return removal(of: old) }
        guard old != new else { return nil }
        let edit = ItemEdit(old: old, new: new, kept: kept, churn: churn)
        let phrases = edit.phrases
        return phrases.isEmpty ? nil : Effect(.changed, old, phrases.joined(separator: ", "))
    }

    /// Returns nil if the item is reported elsewhere, or if the survey may have failed to read it.
    private func removal(of old: Item) -> Effect? {
        if isRemovalReportedElsewhere(old) { return nil }
        let mayOnlyBeUnread = last.mayLack(old, unlike: first)
        return mayOnlyBeUnread ? nil : Effect(.removed, old, "removed")
    }

    private func isRemovalReportedElsewhere(_ old: Item) -> Bool {
        // In Kubernetes, the report lists the removed claim instead of its volume.
        let isVolumeOfClaim = old.claim != nil
        if isListedAmongLosses(old) || isVolumeOfClaim { return true }
        // If the folder, database or server around the item was removed too, the report lists only that.
        return old.idsOfParents.contains { id in earlierByID[id] != nil && laterByID[id] == nil }
    }

    private func isListedAmongLosses(_ old: Item) -> Bool {
        let isData = kept.data.ids.contains(old.id)
        return isData || kept.findings.contains { $0.item.id == old.id }
    }

    private func move(of old: Item, to new: Item) -> Effect? {
        if onlySeemsMoved(old, to: new) { return nil }
        let isInSamePlace = old.family == new.family
        if isInSamePlace { return Effect(.changed, old, "renamed to \(new.name)") }
        let otherMachine = old.place == new.place ? "" : "\(new.place): "
        return Effect(.changed, old, "moved to \(otherMachine)\(Self.destination(of: old, movedTo: new))")
    }

    /// An id includes the item's parent, so a table gets a new id when its database is renamed.
    private func onlySeemsMoved(_ old: Item, to new: Item) -> Bool {
        guard old.label == new.label else { return false }
        guard let oldParentID = old.parentID else { return true }
        let isOldParentGone = laterByID[oldParentID] == nil
        // A folder that a container begins to mount becomes the new parent of its files, although their paths stay.
        let hasAbsolutePath = old.name.hasPrefix("/")
        return isOldParentGone || hasAbsolutePath
    }

    private static func destination(of old: Item, movedTo new: Item) -> String {
        let newParent = new.within
        if old.kind == .file {
            // A name without a slash, such as `app.ini`, means that the file is at the top of its volume or folder.
            guard let lastSlash = new.name.lastIndex(of: "/") else { return newParent }
            return String(new.name[..<lastSlash])
        }
        let hasKeptItsName = old.name == new.name
        return hasKeptItsName ? newParent : new.name
    }

    // MARK: New items

    private var outermostAdditions: [Effect] {
        let newItems = itemsAddedByTheChange
        let movedIDs = Set(kept.moves.values.map(\.id))
        // Outside the data folders, a survey omits a folder such as /etc/nginx while it has only unchanged files of
        // packages. So the folder of a new file may look new without being new. List the file, and not the folder.
        let filesOutsideData = newItems.filter { $0.kind.isInFolder && $0.isOutsideDataFolders }
        let possiblyOldFolders = Set(filesOutsideData.compactMap(\.parentID))
        let newIDs = Set(newItems.map(\.id)).subtracting(possiblyOldFolders)
        let outermost = newItems.filter { item in
            newIDs.contains(item.id) && !movedIDs.contains(item.id)
                && newIDs.isDisjoint(with: item.idsOfParents)
        }
        return outermost.map { Effect(.added, $0, Self.size(of: $0, among: newItems)) }
    }

    private var itemsAddedByTheChange: [Item] {
        let foldersGrownInQuietRun = Set(churn.added.compactMap(\.outerFolder))
        return last.items.filter { item in
            guard earlierByID[item.id] == nil, !churn.added.contains(item.id) else { return false }
            guard !Self.isTestData(item, in: foldersGrownInQuietRun) else { return false }
            // A file that an Ansible task has installed is always listed, even if it looks like a cache.
            return isWorthListing(item) || origins.newlyInstalled.contains(item.name)
        }
    }

    /// Whether a new secret or file was written by the lab's test clients, and not by the change.
    ///
    /// The clients choose new names in each sandbox, so a quiet run shows only where they write. Any new item in those
    /// folders is assumed to be theirs.
    private static func isTestData(_ item: Item, in grownFolders: Set<String>) -> Bool {
        // Only a server's secrets, as in Vault, and the files in volumes are considered as possible test data.
        let isSecretOfServer = item.kind == .secret && item.server != nil
        let isInVolume = item.within.hasPrefix("volume ")
        guard isSecretOfServer || isInVolume, let folder = item.id.outerFolder else { return false }
        return grownFolders.contains(folder)
    }

    /// Describes the size of a new item, such as `200 rows` for a table or `3 files` for a folder.
    ///
    /// The files of a folder are counted among `newItems`. The text is empty if the size is not known.
    private static func size(of item: Item, among newItems: [Item]) -> String {
        if let count = item.count { return count.counting(item.kind.member) }
        guard item.kind == .folder, !item.isRewrittenByProgram else { return "" }
        let fileCount = newItems.count { other in
            other.kind != .folder && other.place == item.place && other.name.isAt(item.name)
        }
        return fileCount == 0 ? "empty" : fileCount.counting("file")
    }
}

extension LabSurvey.Item {
    fileprivate var idsOfParents: [String] { [folderID, parentID, server].compactMap(\.self) }
}

extension String {
    /// For an item's id, the same id with only the first two folders of its path; nil if the item has no parent.
    ///
    /// For example, `secret kv/app/a/7 in mount kv/` becomes `secret kv/app in mount kv/`. Items that lie near each
    /// other get the same result.
    fileprivate var outerFolder: String? {
        guard let endOfPath = firstRange(of: " in ")?.lowerBound else { return nil }
        let folders = self[..<endOfPath].split(separator: "/").dropLast()
        return folders.prefix(2).joined(separator: "/") + self[endOfPath...]
    }
}
