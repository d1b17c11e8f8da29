/// The changes that a healthy lab makes by itself, such as counters.
///
/// These changes are left out of a comparison, but as narrowly as possible. For example, one cell is left out and not
/// its whole column. If some rows or files come and go, the rows and files that stay are still compared.
package struct Churn: Codable, Sendable, Equatable {
    /// The files that stay in a folder while a healthy lab writes there, as a database does in its data folder.
    ///
    /// The sets contain file names. The empty name `""` stands for the item itself, which is the folder or a single
    /// file.
    struct Motion: Codable, Sendable, Equatable {
        /// The files that were neither deleted nor created again.
        var staying: Set<String>
        /// The files in ``staying`` that nothing has written to.
        var untouched: Set<String>

        /// Combines two quiet runs by keeping only the files that both list.
        fileprivate func intersection(_ other: Motion) -> Motion {
            Motion(
                staying: staying.intersection(other.staying),
                untouched: untouched.intersection(other.untouched))
        }
    }

    /// The parts of each item that change by themselves, by the item's id.
    private(set) var changes: [String: Changes] = [:]
    /// For each group of items that has lost a member in a quiet run, the names of the members that have stayed.
    ///
    /// For example, the group is the files of one folder. The key is the group's ``LabSurvey/Item/family``.
    private var lastingNames: [String: Set<String>] = [:]
    /// What the quiet runs did to each file or folder, by its id.
    ///
    /// An item has an entry only if a quiet run has written to it.
    private(set) var motions: [String: Motion] = [:]
    /// The ids of the items that have appeared by themselves.
    private(set) var added: Set<String> = []
    /// The ids of the items that have gained rows, keys or commits by themselves.
    private var grown: Set<String>?
    /// True if these changes were learned from at least one quiet run.
    private(set) var isMeasured: Bool?
    /// The services that are missing after a boot of the healthy lab.
    package private(set) var boot = BootLosses()

    /// Creates an empty value, with which nothing is left out of a comparison.
    package init() {}

    /// Learns from two surveys of a quiet run, which is a run without a fault.
    package init(from first: LabSurvey, to second: LabSurvey) {
        let earlier = first.itemsByID
        let later = second.itemsByID
        isMeasured = true
        learnAddedAndGrownItems(from: earlier, to: later)
        learnChangedPackageFiles(in: second)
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
        // Add the services that did not start to the last survey. Without them, it would look as if they come and go by
        // themselves, and no later comparison would report their loss.
        let missingServices = LabSurvey(items: running.items.filter(losses.includes))
        let bootedWithAllServices = LabSurvey(joining: [missingServices, booted])
        self.init(from: first, to: bootedWithAllServices)
        boot = losses
    }

    /// Records the items that are new, and those that have gained rows, keys or commits.
    private mutating func learnAddedAndGrownItems(
        from earlier: [String: LabSurvey.Item], to later: [String: LabSurvey.Item]
    ) {
        added = Set(later.keys).subtracting(earlier.keys)
        let grownItems = earlier.filter { id, old in (later[id]?.count ?? 0) > (old.count ?? 0) }
        grown = Set(grownItems.keys)
    }

    /// Records what a quiet run has changed in the files that Debian packages have installed.
    private mutating func learnChangedPackageFiles(in survey: LabSurvey) {
        for finding in survey.items.flatMap(\.packageFindings) {
            changes[finding.item.id] = Changes(aspects: Set(finding.changes.map(\.aspect)))
        }
    }

    /// Records what a quiet run has changed in one item.
    ///
    /// For a cache or a backup, it records only which files were written, because their content is never compared.
    private mutating func learnChanges(of id: String, from old: LabSurvey.Item, to new: LabSurvey.Item) {
        if !old.looksLikeCacheOrBackup {
            let itemChanges = Changes(from: old, to: new)
            if itemChanges != Changes() { changes[id] = itemChanges }
        }
        if let oldTrace = old.trace, let newTrace = new.trace {
            learnMotion(of: id, from: oldTrace, to: newTrace)
        }
    }

    /// Records the surviving items of each family that has lost an item.
    ///
    /// A family is, for example, the files of one folder.
    private mutating func learnLastingNames(of items: [LabSurvey.Item], isGone: (LabSurvey.Item) -> Bool) {
        for (family, members) in Dictionary(grouping: items, by: \.family) {
            guard members.contains(where: isGone) else { continue }
            let lasting = members.filter { !isGone($0) }
            lastingNames[family] = Set(lasting.map(\.name))
        }
    }

    /// Records which files of a folder stayed while a quiet run wrote to that folder.
    ///
    /// A trace is the file system's metadata of the folder, or of a single file. If nothing was written, nothing is
    /// recorded.
    private mutating func learnMotion(of id: String, from oldTrace: Trace, to newTrace: Trace) {
        let replaced = oldTrace.replaced(by: newTrace)
        let touched = oldTrace.touched(by: newTrace)
        let wasWritten = !replaced.isEmpty || !touched.isEmpty || oldTrace.written != newTrace.written
        guard wasWritten else { return }
        let staying = oldTrace.names.subtracting(replaced)
        motions[id] = Motion(staying: staying, untouched: staying.subtracting(touched))
    }

    /// Adds the changes from another quiet run of the same lab; neither order nor repetition matters.
    ///
    /// Something counts as changing if it has changed in either run. It counts as staying only if it has stayed in both.
    package mutating func add(_ other: Churn) {
        changes.merge(other.changes) { existing, new in existing.adding(new) }
        lastingNames.merge(other.lastingNames) { existing, new in existing.intersection(new) }
        motions.merge(other.motions) { existing, new in existing.intersection(new) }
        added.formUnion(other.added)
        if let otherGrown = other.grown { grown = otherGrown.union(grown ?? []) }
        isMeasured = isMeasured ?? other.isMeasured
        boot.add(other.boot)
    }

    /// Forgets what the quiet runs have learned about the items that a real backup has filled.
    ///
    /// The quiet runs saw only the lab's test data. So a difference in the restored data must not be ignored.
    package mutating func forget(_ restored: RestoredData) {
        for id in restored.ids { changes[id] = nil }
        // A restored file must not disappear, even if other files in its folder come and go.
        for (family, names) in restored.names { lastingNames[family]?.formUnion(names) }
    }

    func hasGrown(_ item: LabSurvey.Item) -> Bool { grown?.contains(item.id) == true }

    /// Whether an item comes and goes by itself, like a file in a mail queue.
    ///
    /// Everything inside a folder that comes and goes counts too.
    func isPassing(_ item: LabSurvey.Item) -> Bool {
        guard !lastingNames.isEmpty else { return false }
        // A folder is in `lastingNames` if files vanished from it in a quiet run. Only its listed files are permanent.
        if let namesThatStayed = lastingNames[item.family], !namesThatStayed.contains(item.name) {
            return true
        }
        guard let folder = Self.folder(around: item) else { return false }
        return isPassing(folder)
    }

    /// Returns the parent folder of a file or a folder, such as `/srv` for `/srv/a.txt`; nil if it has none.
    private static func folder(around item: LabSurvey.Item) -> LabSurvey.Item? {
        guard item.kind.isInFolder, let slash = item.name.lastIndex(of: "/") else { return nil }
        var folder = item
        folder.kind = .folder
        folder.name = String(item.name[..<slash])
        return folder
    }
}
