/// The changes that a healthy lab makes by itself, such as counters.
///
/// These changes are left out of a comparison, but as narrowly as possible. For example, one cell is left out and not
/// its whole column. If some rows or files come and go, the rows and files that stay are still compared.
package struct Churn: Codable, Sendable, Equatable {
    /// How a healthy lab writes to one folder, described by the files that it leaves alone.
    ///
    /// For example, a database keeps replacing some files in its data folder, but never deletes the others.
    struct Motion: Codable, Sendable, Equatable {
        /// The names of the files that were neither deleted nor created again.
        ///
        /// The empty name `""` means the surveyed item itself, which is a folder or a single file.
        var staying: Set<String>
        /// The files in ``staying`` that nothing has written to.
        var untouched: Set<String>

        fileprivate func intersection(_ other: Motion) -> Motion {
            Motion(
                staying: staying.intersection(other.staying),
                untouched: untouched.intersection(other.untouched))
        }
    }

    /// The parts of each item that change by themselves, by the item's id.
    private(set) var changes: [String: Changes] = [:]
    /// For each folder from which a quiet run has deleted files, the names of the files that were not deleted.
    ///
    /// Only the loss of these files is reported, because the others come and go by themselves. Items such as tables are
    /// grouped in the same way, by their ``LabSurvey/Item/family``.
    private var lastingNames: [String: Set<String>] = [:]
    /// What the quiet runs did to each file or folder, by its id.
    ///
    /// An item has an entry only if a quiet run has written to it.
    private(set) var motions: [String: Motion] = [:]
    /// The ids of the items that have appeared by themselves.
    private(set) var added: Set<String> = []
    /// The ids of the items that have gained rows, keys or commits by themselves.
    private var grown: Set<String>?
    /// The digests of the statements that have deleted or overwritten by themselves.
    private(set) var statements: Set<String>?
    /// True if these changes were learned from at least one quiet run.
    private(set) var isMeasured: Bool?
    /// The services that are missing after a boot of the healthy lab.
    package private(set) var boot = BootLosses()

    package init() {}

    /// Learns from two surveys of a quiet run.
    package init(from first: LabSurvey, to second: LabSurvey) {
        let earlier = first.itemsByID
        let later = second.itemsByID
        isMeasured = true
        learnAddedAndGrownItems(from: earlier, to: later)
        learnChangedPackageFiles(in: second)
        learn(statements: second.digestsOfStatements)
        learnLastingNames(of: first.items) { item in
            later[item.id] == nil && !second.mayLack(item, unlike: first)
        }
        for (id, old) in earlier {
            if let new = later[id] { learnChanges(of: id, from: old, to: new) }
        }
    }

    /// Learns from a quiet run that ends with a reboot.
    ///
    /// `first` is taken at the start, `running` after the clients have written, and `booted` after the reboot.
    package init(from first: LabSurvey, running: LabSurvey, booted: LabSurvey) {
        let losses = BootLosses(from: running, to: booted)
        // Whatever disappears in a quiet run is ignored in later comparisons. That must not happen to a service that
        // has failed to start. So put those services back into the survey `booted`.
        let missingServices = LabSurvey(items: running.items.filter(losses.includes))
        let bootedWithAllServices = LabSurvey(joining: [missingServices, booted])
        self.init(from: first, to: bootedWithAllServices)
        boot = losses
        // A server may forget them at a boot.
        learn(statements: running.digestsOfStatements)
    }

    private mutating func learn(statements new: Set<String>) {
        if !new.isEmpty { statements = new.union(statements ?? []) }
    }

    private mutating func learnAddedAndGrownItems(
        from earlier: [String: LabSurvey.Item], to later: [String: LabSurvey.Item]
    ) {
        added = Set(later.keys).subtracting(earlier.keys)
        let grownItems = earlier.filter { id, old in (later[id]?.count ?? 0) > (old.count ?? 0) }
        grown = Set(grownItems.keys)
    }

    private mutating func learnChangedPackageFiles(in survey: LabSurvey) {
        for finding in survey.items.flatMap(\.packageFindings) {
            changes[finding.item.id] = Changes(aspects: Set(finding.changes.map(\.aspect)))
        }
    }

    /// The content of a cache or a backup is never compared, so only the written files are recorded for it.
    private mutating func learnChanges(of id: String, from old: LabSurvey.Item, to new: LabSurvey.Item) {
        if !old.looksLikeCacheOrBackup {
            let itemChanges = Changes(from: old, to: new)
            if itemChanges != Changes() { changes[id] = itemChanges }
        }
        if let oldTrace = old.trace, let newTrace = new.trace {
            learnWrittenFiles(of: id, from: oldTrace, to: newTrace)
        }
    }

    private mutating func learnLastingNames(of items: [LabSurvey.Item], isGone: (LabSurvey.Item) -> Bool) {
        for (family, members) in Dictionary(grouping: items, by: \.family) {
            guard members.contains(where: isGone) else { continue }
            let lasting = members.filter { !isGone($0) }
            lastingNames[family] = Set(lasting.map(\.name))
        }
    }

    private mutating func learnWrittenFiles(of id: String, from oldTrace: Trace, to newTrace: Trace) {
        let deletedOrReplaced = oldTrace.replaced(by: newTrace)
        let edited = oldTrace.touched(by: newTrace)
        let wasWritten = !deletedOrReplaced.isEmpty || !edited.isEmpty || oldTrace.written != newTrace.written
        guard wasWritten else { return }
        let survivors = oldTrace.names.subtracting(deletedOrReplaced)
        let uneditedSurvivors = survivors.subtracting(edited)
        motions[id] = Motion(staying: survivors, untouched: uneditedSurvivors)
    }

    /// Adds the changes from another quiet run of the same lab; neither order nor repetition matters.
    package mutating func add(_ other: Churn) {
        changes.merge(other.changes) { existing, new in existing.adding(new) }
        // Keep only what both runs have left alone.
        lastingNames.merge(other.lastingNames) { existing, new in existing.intersection(new) }
        motions.merge(other.motions) { existing, new in existing.intersection(new) }
        added.formUnion(other.added)
        learn(statements: other.statements ?? [])
        if let otherGrown = other.grown { grown = otherGrown.union(grown ?? []) }
        // Neither value is ever false, so this works like "or".
        isMeasured = isMeasured ?? other.isMeasured
        boot.add(other.boot)
    }

    /// Forgets what the quiet runs have learned about the items that a real backup has filled.
    ///
    /// The quiet runs saw only the lab's test data. So a difference in the restored data must not be ignored.
    package mutating func forget(_ restored: RestoredData) {
        for id in restored.ids { changes[id] = nil }
        // The loss of a restored file must always be reported, even in a folder whose files come and go.
        for (folder, names) in restored.names { lastingNames[folder]?.formUnion(names) }
    }

    func hasGrown(_ item: LabSurvey.Item) -> Bool { grown?.contains(item.id) == true }

    /// Whether an item comes and goes by itself, like a file in a mail queue.
    ///
    /// Everything inside a folder that comes and goes counts too.
    func isPassing(_ item: LabSurvey.Item) -> Bool {
        guard !lastingNames.isEmpty else { return false }
        if let permanentNames = lastingNames[item.family] {
            let isTemporary = !permanentNames.contains(item.name)
            if isTemporary { return true }
        }
        guard let folder = Self.folder(around: item) else { return false }
        return isPassing(folder)
    }

    private static func folder(around item: LabSurvey.Item) -> LabSurvey.Item? {
        guard item.kind.isInFolder, let slash = item.name.lastIndex(of: "/") else { return nil }
        var folder = item
        folder.kind = .folder
        folder.name = String(item.name[..<slash])
        return folder
    }
}

extension LabSurvey {
    fileprivate var digestsOfStatements: Set<String> { Set(items.compactMap(\.statements).flatMap(\.keys)) }
}
