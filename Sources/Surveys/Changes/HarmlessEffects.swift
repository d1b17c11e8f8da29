import Basics

/// The effects of a change that lose no data.
///
/// Effects that also happen in a quiet run are left out.
package struct HarmlessEffects {
    private typealias Item = LabSurvey.Item

    let first: LabSurvey
    let last: LabSurvey
    private let earlier: [String: Item], later: [String: Item]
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
        let edited = last.items.flatMap(\.packageFindings).filter { churn.changes[$0.item.id] == nil }.map {
            $0.changes == [.gone] ? Effect(.removed, $0.item, "removed") : Effect(.changed, $0.item, "edited")
        }
        let ofPackages = Set(edited.map(\.item.label))
        let old = first.items.filter(isListed).compactMap(effect)
        return kept.tables.flatMap(effects) + packages + old + edited
            + additions.filter { !ofPackages.contains($0.item.label) }
    }

    /// The labels of the units that have ended by themselves, which is no effect of the change.
    package var endedUnits: [String] { kept.endedUnits.sorted() }

    /// The paths of the settings that it has written, by their machines.
    package var writtenFiles: [String: Set<String>] {
        let written = LabFile.all(in: last).filter { file in
            let item = file.item
            return item.kind == .file && isListed(item) && !kept.data.ids.contains(item.id)
                && !churn.added.contains(item.id)
                && churn.changes[item.id] == nil && earlier[item.id]?.facts != item.facts
        }
        return Dictionary(grouping: written, by: \.machine).mapValues { Set($0.map(\.path)) }
    }

    /// Orders effects for display.
    ///
    /// The files of a folder are joined, and files come last.
    package static func listing(_ effects: [Effect]) -> [Effect] {
        let joined = Effect.joiningFiles(effects)
        return joined.filter { !$0.item.kind.isInFolder } + joined.filter(\.item.kind.isInFolder)
    }

    /// The labels of the columns of old tables that an insert could leave out before, and must fill now.
    package var newlyRequiredColumns: [String] {
        kept.tables.flatMap { table in table.newlyRequired.map { table.old.label(of: .column($0)) } }
    }

    private func isListed(_ item: Item) -> Bool {
        item.looksLike == nil && !churn.isPassing(item) && !(item.isWhole && item.server != nil)
            && !origins.ofTheBase.contains(where: item.name.isAt)
    }

    private func effects(on table: AlteredTable) -> [Effect] {
        table.renamed.sorted(by: <).map { Effect(.changed, column: $0, of: table.old, "renamed to \($1)") }
            + table.moved.sorted(by: <).map { Effect(.changed, column: $0, of: table.old, "moved to \($1)") }
            + table.movedRows.sorted(by: <).map {
                Effect(.changed, table.old, "\($1.counting("row")) moved to \($0)")
            }
            + table.added.map { Effect(.added, column: $0, of: table.old) }
    }

    private var packages: [Effect] {
        first.items.flatMap { root -> [Effect] in
            guard let was = root.packages, let now = later[root.id]?.packages else { return [] }
            return Set(was.keys).union(now.keys).filter { was[$0] != now[$0] }.sorted().map { name in
                let item = Item(.definition, Item.packagePrefix + name, in: root.place)
                guard let version = now[name] else { return Effect(.removed, item, "removed") }
                return was[name].map { Effect(.changed, item, "was \($0), is \(version)") }
                    ?? Effect(.added, item, version)
            }
        }
    }

    private func effect(on old: Item) -> Effect? {
        if let new = kept.moves[old.id] { return move(of: old, to: new) }
        guard let new = later[old.id] else {
            let isNamedElsewhere =
                kept.data.ids.contains(old.id) || old.claim != nil
                || kept.findings.contains { $0.item.id == old.id }
                || old.surroundings.contains { earlier[$0] != nil && later[$0] == nil }
            return isNamedElsewhere || last.mayLack(old, unlike: first)
                ? nil : Effect(.removed, old, "removed")
        }
        guard old != new else { return nil }
        let words = restart(of: old, as: new) + edits(of: old, as: new) + growth(of: old, as: new)
        guard !words.isEmpty else { return nil }
        let more = words.count > 3 ? ", and \(words.count - 3) more" : ""
        return Effect(.changed, old, words.prefix(3).joined(separator: ", ") + more)
    }

    private func move(of old: Item, to new: Item) -> Effect? {
        guard old.label != new.label || old.parentID.flatMap({ later[$0] }) != nil && !old.name.hasPrefix("/")
        else { return nil }
        guard old.family != new.family else { return Effect(.changed, old, "renamed to \(new.name)") }
        let folder = new.name.lastIndex(of: "/").map { String(new.name[..<$0]) } ?? new.within
        let home = old.kind == .file ? folder : old.name == new.name ? new.within : new.name
        return Effect(.changed, old, "moved to \(old.place == new.place ? "" : "\(new.place): ")\(home)")
    }

    private func restart(of old: Item, as new: Item) -> [String] {
        func differs(_ key: String) -> Bool { old.about[key] != new.about[key] }
        guard old.states.contains(.runs), new.states.contains(.runs) else { return [] }
        return switch old.kind {
        case .machine where differs("boot"): ["rebooted"]
        case .container where differs("image"): ["now runs \(new.about["image", default: ""])"]
        case .container where differs("pid"), .unit where differs("start"): ["restarted"]
        default: []
        }
    }

    /// Describes the edits to an item's settings.
    ///
    /// The survey comparison judges the item's data.
    private func edits(of old: Item, as new: Item) -> [String] {
        let isData = kept.data.ids.contains(old.id)
        // The columns that come and go have their own lines.
        let columns = (old.columns(missingFrom: new) + new.columns(missingFrom: old)).map { "column \($0)" }
        func isShown(_ part: String) -> Bool {
            !part.hasPrefix("the entries of ") && !part.hasPrefix("the definition of ")
                && !columns.contains(part)
        }
        var settings = old
        if isData {
            settings.count = nil
            settings.rows = nil
            settings.position = nil
            settings.facts = old.facts.filter { old.onlyContent.facts[$0.key] == nil }
            if old.words == nil { settings.parts = old.parts.filter { old.onlyContent.parts[$0.key] == nil } }
        }
        var mask = churn.changes[old.id] ?? .init()
        mask.aspects.insert(.lines)
        if kept.endedUnits.contains(old.id) { mask.aspects.insert(.state(LabSurvey.State.runs.rawValue)) }
        let changes = ItemComparison(old: settings, new: new, ignoring: mask).changes.compactMap {
            change -> String? in
            switch change {
            case .otherFact("content", _, _), .otherFact("size", _, _), .otherRows, .fewer, .repeated:
                "edited"
            case .otherPart(let name): isShown(name) ? "\(name) changed" : nil
            case .lostPart(let name): isShown(name) ? "\(name) removed" : nil
            default: change.words(for: old.kind)
            }
        }
        // Only a later survey reports the addresses that Kubernetes has chosen.
        let isOfSurvey = { (part: String) in part.contains(/^(spec\.clusterIP|the node port|its caBundle)/) }
        let parts = new.parts.keys.filter {
            old.parts[$0] == nil && old.kind != .repository && isShown($0) && !isOfSurvey($0)
        }
        let states = new.states.filter { !old.states.contains($0) && churn.motions[old.id] == nil }
        let all = changes + parts.sorted().map { "\($0) added" } + states.map { "now \($0.rawValue)" }
        return all.isEmpty ? [] : showingValues(in: all.distinct, from: old, to: new, despite: mask)
    }

    /// Gives each changed number, duration or schedule its old and its new value.
    private func showingValues(in edits: [String], from old: Item, to new: Item, despite mask: Churn.Changes)
        -> [String]
    {
        let changed = (new.plainValues ?? [:]).filter { name, value in
            old.plainValues?[name] != value && !mask.aspects.contains(.part(name))
        }
        let repeated = changed.keys.flatMap { ["\($0) changed", "\($0) added"] }
        let values = changed.sorted(by: <).map { name, value in
            old.plainValues?[name].map { "\(name) changed from \($0) to \(value)" }
                ?? "\(name) is now \(value)"
        }
        return edits.filter { !repeated.contains($0) } + values
    }

    private func growth(of old: Item, as new: Item) -> [String] {
        guard !churn.hasGrown(old), !old.name.contains(/drill.ledger/) else { return [] }
        if let had = old.count, let has = new.count, has > had {
            return ["\((has - had).counting(old.kind.member)) added"]
        }
        if let was = old.lines, let now = new.lines, kept.data.ids.contains(old.id),
            churn.changes[old.id] == nil,
            was != now, was.count(missingFrom: now) == 0
        {
            return ["\(now.count(missingFrom: was).counting("line")) added"]
        }
        return (old.columns ?? []).compactMap { column in
            guard old.cells != new.cells, let had = old.values(of: column)?.values.count,
                let has = new.values(of: column)?.values.count, has > had
            else { return nil }
            return "\((has - had).counting("empty cell")) of \(column) filled"
        }
    }

    private var additions: [Effect] {
        let arrived = Set(kept.moves.values.map(\.id))
        // The clients write other secrets and files in each sandbox, but to the same places.
        let busy = Set(churn.added.compactMap(\.neighbourhood))
        let new = last.items.filter { item in
            let isOfClients =
                (item.kind == .secret && item.server != nil || item.within.hasPrefix("volume "))
                && item.id.neighbourhood.map(busy.contains) == true
            // What a task has installed is listed even among files that come and go.
            return earlier[item.id] == nil && !churn.added.contains(item.id) && !isOfClients
                && (isListed(item) || origins.newlyInstalled.contains(item.name))
        }
        // A top folder of a package is reported only once it has a file of the user's, so it need not be new.
        let filled = Set(new.filter { $0.kind.isInFolder && $0.isExtra }.compactMap(\.parentID))
        let ids = Set(new.map(\.id)).subtracting(filled)
        return new.filter {
            ids.contains($0.id) && !arrived.contains($0.id) && ids.isDisjoint(with: $0.surroundings)
        }.map { item in
            guard item.kind == .folder, !item.isWhole, item.count == nil else {
                return Effect(.added, item, item.count?.counting(item.kind.member) ?? "")
            }
            let files = new.count { $0.kind != .folder && $0.place == item.place && $0.name.isAt(item.name) }
            return Effect(.added, item, files == 0 ? "empty" : files.counting("file"))
        }
    }
}

extension LabSurvey.Item {
    /// The ids of the folder, the database and the server that it is in.
    fileprivate var surroundings: [String] { [folderID, parentID, server].compactMap(\.self) }
}

extension String {
    /// An id such as `vault: secret kv/app/a/7 in mount kv/` with at most its first two folders, and without its last name.
    fileprivate var neighbourhood: String? {
        guard let end = firstRange(of: " in ")?.lowerBound else { return nil }
        return self[..<end].split(separator: "/").dropLast().prefix(2).joined(separator: "/") + self[end...]
    }
}
