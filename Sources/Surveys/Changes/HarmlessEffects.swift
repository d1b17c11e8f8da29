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
    /// The items before the change, by their ids.
    private let earlier: [String: Item]
    /// The items after the change, by their ids.
    private let later: [String: Item]
    package let kept: KeptData
    private let origins: Origins
    package let churn: Churn

    package init(from first: LabSurvey, to last: LabSurvey, origins: Origins, churn: Churn) {
        self.first = first
        self.last = last
        kept = KeptData(from: first, to: last, origins: origins, churn: churn)
        self.origins = origins
        self.churn = churn
        earlier = first.itemsByID
        later = last.itemsByID
    }

    /// The effects as a flat list, before the files of a folder are joined.
    package var each: [Effect] {
        let onTables = kept.tables.flatMap(effects)
        let onOldItems = first.items.filter(isListed).compactMap(effect)
        let onPackageFiles = packageFileEffects
        let packageFileLabels = Set(onPackageFiles.map(\.item.label))
        let otherAdditions = additions.filter { !packageFileLabels.contains($0.item.label) }
        return onTables + packageEffects + onOldItems + onPackageFiles + otherAdditions
    }

    /// The labels of the systemd units that exited by themselves while the change was applied.
    package var endedUnits: [String] { kept.endedUnits.sorted() }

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
    /// Many equal effects on the files of one folder become one effect. Effects on files and folders come last.
    package static func listing(_ effects: [Effect]) -> [Effect] {
        let joined = Effect.joiningFiles(effects)
        return joined.filter { !$0.item.kind.isInFolder } + joined.filter(\.item.kind.isInFolder)
    }

    /// The labels of the columns that the change has made mandatory in existing tables.
    ///
    /// An `INSERT` without such a column worked before the change, and fails now.
    package var newlyRequiredColumns: [String] {
        kept.tables.flatMap { table in
            table.newlyRequired.map { column in table.old.label(of: .column(column)) }
        }
    }

    private func isWrittenSetting(_ item: Item) -> Bool {
        guard item.kind == .file, isListed(item), !kept.data.ids.contains(item.id) else { return false }
        let changesByItself = churn.added.contains(item.id) || churn.changes[item.id] != nil
        return !changesByItself && earlier[item.id]?.facts != item.facts
    }

    /// Whether the effects on an item are worth showing to the user.
    ///
    /// These items are not shown: caches, backups, items that come and go in a quiet run, the files in which a database
    /// server stores its data, and the programs of the built-in cluster.
    private func isListed(_ item: Item) -> Bool {
        guard item.looksLike == nil, !churn.isPassing(item) else { return false }
        let isStorageOfServer = item.isWhole && item.server != nil
        return !isStorageOfServer && !origins.ofTheBase.contains(where: item.name.isAt)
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

    /// One effect for each Debian package that was installed, removed or given another version.
    private var packageEffects: [Effect] {
        var effects: [Effect] = []
        for root in first.items {
            guard let oldVersions = root.packages, let newVersions = later[root.id]?.packages else {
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

    /// One effect for each file that belongs to a Debian package, and that the change has edited or removed.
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
        guard let new = later[old.id] else { return removal(of: old) }
        guard old != new else { return nil }
        let edit = ItemEdit(old: old, new: new, kept: kept, churn: churn)
        let phrases = edit.phrases
        guard !phrases.isEmpty else { return nil }
        let more = phrases.count > 3 ? ", and \(phrases.count - 3) more" : ""
        return Effect(.changed, old, phrases.prefix(3).joined(separator: ", ") + more)
    }

    /// Returns the effect for a missing item, or nil if another line of the report already covers it.
    ///
    /// The result is also nil if the item may be missing only because the later survey could not read it.
    private func removal(of old: Item) -> Effect? {
        // Missing data is a loss, and not a harmless effect. The volume of a claim is reported as that claim.
        if kept.data.ids.contains(old.id) || old.claim != nil { return nil }
        if kept.findings.contains(where: { $0.item.id == old.id }) { return nil }
        let isInRemovedParent = old.surroundings.contains { earlier[$0] != nil && later[$0] == nil }
        if isInRemovedParent || last.mayLack(old, unlike: first) { return nil }
        return Effect(.removed, old, "removed")
    }

    private func move(of old: Item, to new: Item) -> Effect? {
        if old.label == new.label {
            // The item has the same name as before, so only its parent differs. That is no move of its own if the old
            // parent is gone, as after a database was renamed. Nor has a file moved if its absolute path is the same.
            guard let parentID = old.parentID, later[parentID] != nil, !old.name.hasPrefix("/") else {
                return nil
            }
        }
        if old.family == new.family { return Effect(.changed, old, "renamed to \(new.name)") }
        let otherMachine = old.place == new.place ? "" : "\(new.place): "
        return Effect(.changed, old, "moved to \(otherMachine)\(Self.destination(of: old, movedTo: new))")
    }

    /// Returns the name that follows `moved to`, such as a file's new folder or a table's new database.
    private static func destination(of old: Item, movedTo new: Item) -> String {
        guard old.kind == .file else { return old.name == new.name ? new.within : new.name }
        guard let lastSlash = new.name.lastIndex(of: "/") else { return new.within }
        return String(new.name[..<lastSlash])
    }

    // MARK: New items

    /// One effect for each new item, except for the items inside a new folder, database or server.
    private var additions: [Effect] {
        let newItems = itemsAddedByTheChange
        let movedIDs = Set(kept.moves.values.map(\.id))
        // A folder of a Debian package, such as /etc/nginx, is in a survey only if it contains a file that is not from
        // the package. So the folder looks new when it gets its first such file. Then the file is listed, not the folder.
        let filesInTopFolders = newItems.filter { $0.kind.isInFolder && $0.isExtra }
        let possiblyOldFolders = Set(filesInTopFolders.compactMap(\.parentID))
        let newIDs = Set(newItems.map(\.id)).subtracting(possiblyOldFolders)
        let outermost = newItems.filter { item in
            newIDs.contains(item.id) && !movedIDs.contains(item.id)
                && newIDs.isDisjoint(with: item.surroundings)
        }
        return outermost.map { Effect(.added, $0, Self.size(of: $0, among: newItems)) }
    }

    /// The items that are new after the change, except for those that also appear in a quiet run.
    private var itemsAddedByTheChange: [Item] {
        // The clients that write test data choose other names for their secrets and files in each sandbox. So these items
        // are recognized by their folders, which are the same as in the quiet run.
        let foldersOfClients = Set(churn.added.compactMap(\.neighbourhood))
        func isWrittenByClients(_ item: Item) -> Bool {
            let isSecretOfServer = item.kind == .secret && item.server != nil
            guard isSecretOfServer || item.within.hasPrefix("volume ") else { return false }
            guard let folder = item.id.neighbourhood else { return false }
            return foldersOfClients.contains(folder)
        }
        return last.items.filter { item in
            guard earlier[item.id] == nil, !churn.added.contains(item.id), !isWrittenByClients(item) else {
                return false
            }
            // A file that an Ansible task has installed is always listed, even if it looks like a cache.
            return isListed(item) || origins.newlyInstalled.contains(item.name)
        }
    }

    /// Describes the size of a new item, such as `3 files`; the text is empty if the item has no count.
    private static func size(of item: Item, among newItems: [Item]) -> String {
        if let count = item.count { return count.counting(item.kind.member) }
        guard item.kind == .folder, !item.isWhole else { return "" }
        let fileCount = newItems.count { other in
            other.kind != .folder && other.place == item.place && other.name.isAt(item.name)
        }
        return fileCount == 0 ? "empty" : fileCount.counting("file")
    }
}

extension LabSurvey.Item {
    /// The ids of the folder, the database and the server that contain this item.
    fileprivate var surroundings: [String] { [folderID, parentID, server].compactMap(\.self) }
}

extension String {
    /// This item id without the end of its path, so that items in nearby folders have the same value.
    ///
    /// At most the first two folders of the path remain. For example, `vault: secret kv/app/a/7 in mount kv/` becomes
    /// `vault: secret kv/app in mount kv/`. The value is nil if the id names no parent after the word `in`.
    fileprivate var neighbourhood: String? {
        guard let endOfPath = firstRange(of: " in ")?.lowerBound else { return nil }
        let folders = self[..<endOfPath].split(separator: "/").dropLast()
        return folders.prefix(2).joined(separator: "/") + self[endOfPath...]
    }
}
