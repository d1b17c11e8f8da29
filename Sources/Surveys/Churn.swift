/// The changes that a healthy lab makes by itself, such as counters.
///
/// These changes are left out of a comparison, but as narrowly as possible. For example, one cell is left out and not
/// its whole column. If some rows or files come and go, the rows and files that stay are still compared.
package struct Churn: Codable, Sendable, Equatable {
    /// Says which files of one item stay in place while a healthy lab writes to that item.
    ///
    /// The item is a folder or a single file. The empty name in a set means the item itself.
    struct Motion: Codable, Sendable, Equatable {
        /// The files that were neither deleted nor created again.
        var staying: Set<String>
        /// The files in ``staying`` that were not written either.
        var untouched: Set<String>
    }

    /// The parts of each item that change by themselves, by the item's id.
    private(set) var changes: [String: Changes] = [:]
    /// The names of the items that stayed, for each group in which other items disappeared by themselves.
    ///
    /// A group is a ``LabSurvey/Item/family``, such as the files of one folder.
    private var lastingNames: [String: Set<String>] = [:]
    /// For each file or folder that a healthy lab writes, the files in it that stay in place, by the item's id.
    ///
    /// An item that no quiet run has written has no entry.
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
        added = Set(later.keys).subtracting(earlier.keys)
        let grownItems = earlier.filter { id, old in (later[id]?.count ?? 0) > (old.count ?? 0) }
        grown = Set(grownItems.keys)
        isMeasured = true
        for finding in second.items.flatMap(\.packageFindings) {
            changes[finding.item.id] = Changes(aspects: Set(finding.changes.map(\.aspect)))
        }
        learnLastingNames(of: first.items) { item in
            later[item.id] == nil && !second.mayLack(item, unlike: first)
        }
        for (id, old) in earlier {
            guard let new = later[id] else { continue }
            let itemChanges = old.looksLike == nil ? Changes(from: old, to: new) : Changes()
            if itemChanges != Changes() { changes[id] = itemChanges }
            if let oldTrace = old.trace, let newTrace = new.trace {
                learnMotion(of: id, from: oldTrace, to: newTrace)
            }
        }
    }

    /// Learns from three surveys of a healthy lab: the first, one after the clients wrote, and one after a boot.
    ///
    /// A service that is missing after the boot is slow, or nothing starts it. So it is recorded in ``boot``, and does
    /// not count as an item that changes by itself.
    package init(from first: LabSurvey, running: LabSurvey, booted: LabSurvey) {
        let losses = BootLosses(from: running, to: booted)
        let unstarted = LabSurvey(items: running.items.filter(losses.includes))
        self.init(from: first, to: LabSurvey(joining: [unstarted, booted]))
        boot = losses
    }

    private mutating func learnLastingNames(of items: [LabSurvey.Item], isGone: (LabSurvey.Item) -> Bool) {
        for (family, members) in Dictionary(grouping: items, by: \.family) {
            guard members.contains(where: isGone) else { continue }
            let lasting = members.filter { !isGone($0) }
            lastingNames[family] = Set(lasting.map(\.name))
        }
    }

    private mutating func learnMotion(of id: String, from oldTrace: Trace, to newTrace: Trace) {
        let replaced = oldTrace.replaced(by: newTrace)
        let touched = oldTrace.touched(by: newTrace)
        guard !replaced.isEmpty || !touched.isEmpty || oldTrace.written != newTrace.written else { return }
        let staying = oldTrace.names.subtracting(replaced)
        motions[id] = Motion(staying: staying, untouched: staying.subtracting(touched))
    }

    /// Adds the changes from another quiet run of the same lab; neither order nor repetition matters.
    package mutating func add(_ other: Churn) {
        changes.merge(other.changes) { existing, new in existing.adding(new) }
        lastingNames.merge(other.lastingNames) { existing, new in existing.intersection(new) }
        motions.merge(other.motions) { existing, new in
            Motion(
                staying: existing.staying.intersection(new.staying),
                untouched: existing.untouched.intersection(new.untouched))
        }
        added.formUnion(other.added)
        if let otherGrown = other.grown { grown = otherGrown.union(grown ?? []) }
        isMeasured = isMeasured ?? other.isMeasured
        boot.add(other.boot)
    }

    /// Forgets what changes by itself in the items that a restore has filled, so that these items are compared in full.
    ///
    /// The quiet runs used the lab's own data. So they do not show which of the restored data changes by itself.
    package mutating func forget(_ restored: RestoredData) {
        for id in restored.ids { changes[id] = nil }
        for (family, names) in restored.names { lastingNames[family]?.formUnion(names) }
    }

    func hasGrown(_ item: LabSurvey.Item) -> Bool { grown?.contains(item.id) == true }

    /// Whether an item comes and goes by itself, or is in a folder that does.
    func isPassing(_ item: LabSurvey.Item) -> Bool {
        if lastingNames[item.family]?.contains(item.name) == false { return true }
        guard item.kind.isInFolder, !lastingNames.isEmpty,
            let slash = item.name.lastIndex(of: "/")
        else { return false }
        var folder = item
        folder.kind = .folder
        folder.name = String(item.name[..<slash])
        return isPassing(folder)
    }
}
