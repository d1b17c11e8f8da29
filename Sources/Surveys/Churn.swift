/// The changes that a healthy lab makes by itself, such as counters.
///
/// They are not compared.
///
/// It leaves out as little as it can: one cell rather than its column, and the rows or files that come and go rather
/// than those that stay beside them.
package struct Churn: Codable, Sendable, Equatable {
    /// The files that have kept still in an item in which some have not; the empty name is the item itself.
    struct Motion: Codable, Sendable, Equatable {
        /// Those that were neither deleted nor made again, and those that were not even written.
        var staying: Set<String>, untouched: Set<String>
    }

    /// By the id of the item.
    private(set) var changes: [String: Changes] = [:]
    /// For each family in which items come and go, the names of those that have stayed.
    private var lastingNames: [String: Set<String>] = [:]
    /// By the id of the item; one that is missing has kept still.
    private(set) var motions: [String: Motion] = [:]
    /// The ids of what has come by itself.
    private(set) var added: Set<String> = []
    /// The ids of what has gained rows, keys or commits by itself.
    private var grown: Set<String>?
    /// Whether it has learned from any reading.
    private(set) var isMeasured: Bool?
    /// The services that are missing after a boot of the healthy lab.
    package private(set) var boot = BootLosses()

    /// Nothing changes by itself.
    package init() {}

    /// Learns from two surveys of a quiet run: a lab to which no harm was done between them.
    package init(from first: LabSurvey, to second: LabSurvey) {
        let earlier = first.itemsByID
        let later = second.itemsByID
        added = Set(later.keys).subtracting(earlier.keys)
        grown = Set(earlier.filter { later[$0]?.count ?? 0 > $1.count ?? 0 }.keys)
        isMeasured = true
        for file in second.items.flatMap(\.packageFindings) {
            changes[file.item.id] = Changes(aspects: Set(file.changes.map(\.aspect)))
        }
        let hasLeft = { (item: LabSurvey.Item) in
            later[item.id] == nil && !second.mayLack(item, unlike: first)
        }
        for (family, items) in Dictionary(grouping: first.items, by: \.family)
        where items.contains(where: hasLeft) {
            lastingNames[family] = Set(items.filter { !hasLeft($0) }.map(\.name))
        }
        for (id, old) in earlier {
            guard let new = later[id] else { continue }
            let found = old.looksLike == nil ? Changes(from: old, to: new) : Changes()
            if found != Changes() { changes[id] = found }
            guard let was = old.trace, let now = new.trace else { continue }
            let replaced = was.replaced(by: now)
            let touched = was.touched(by: now)
            guard !replaced.isEmpty || !touched.isEmpty || was.written != now.written else { continue }
            let staying = was.names.subtracting(replaced)
            motions[id] = Motion(staying: staying, untouched: staying.subtracting(touched))
        }
    }

    /// Learns from three readings of a healthy lab: the first, one after clients wrote, and one after a boot.
    ///
    /// A service that is missing after the boot does not change by itself: it is slow, or nothing starts it.
    package init(from first: LabSurvey, running: LabSurvey, booted: LabSurvey) {
        let losses = BootLosses(from: running, to: booted)
        let unstarted = running.items.filter(losses.includes)
        self.init(from: first, to: LabSurvey(joining: [LabSurvey(items: unstarted), booted]))
        boot = losses
    }

    /// Adds what has changed in another reading of the same lab; neither order nor repetition matters.
    package mutating func add(_ other: Churn) {
        changes.merge(other.changes) { $0.adding($1) }
        lastingNames.merge(other.lastingNames) { $0.intersection($1) }
        motions.merge(other.motions) {
            Motion(
                staying: $0.staying.intersection($1.staying),
                untouched: $0.untouched.intersection($1.untouched))
        }
        added.formUnion(other.added)
        grown = grown?.union(other.grown ?? []) ?? other.grown
        isMeasured = isMeasured ?? other.isMeasured
        boot.add(other.boot)
    }

    /// Leaves nothing out of data that its quiet run has not had.
    package mutating func forget(_ restored: RestoredData) {
        for id in restored.ids { changes[id] = nil }
        for (family, names) in restored.names { lastingNames[family]?.formUnion(names) }
    }

    func hasGrown(_ item: LabSurvey.Item) -> Bool { grown?.contains(item.id) == true }

    /// Whether an item is one of those that come and go, or is in such a folder.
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

extension LabSurvey {
    /// Whether an item may be missing only because something could not be read that an earlier survey has read.
    func mayLack(_ item: Item, unlike earlier: LabSurvey) -> Bool {
        unread.contains { one in
            one.place == item.place
                && (one.kinds.contains(item.kind)
                    || one.kinds.isEmpty && !items(.machine).contains { $0.name == one.place })
                && !earlier.unread.contains { ($0.place, $0.what) == (one.place, one.what) }
        }
    }
}
