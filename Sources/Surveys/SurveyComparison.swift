import Foundation

/// What a lab has lost between two surveys.
package struct SurveyComparison: Sendable {
    /// One thing that is not as it was.
    package struct Difference: Sendable, Equatable {
        /// It in a sentence, such as `db: table payments had 3000 rows, has 0`.
        package let words: String
        /// The entries of `mayDiffer` that would allow it.
        let declarations: [String]
        let item: LabSurvey.Item
        /// Whether it is only that a service does not run, which may still be starting.
        let mayPass: Bool
    }

    /// What is not as it was, the gravest first.
    package private(set) var differences: [Difference] = []
    /// What is not as it was, and the case has declared.
    package private(set) var declared: [Difference] = []
    /// The items that change by themselves, and were compared only in part or not at all.
    package private(set) var churning: [String] = []
    /// The items of which only the count or the size was compared.
    package private(set) var onlyCounted: [String] = []
    /// What either survey could not read.
    package let unread: [String]
    /// Whether items were read before and could not be read now, so that they may be lost.
    package private(set) var isIncomplete = false
    /// How many were compared, by the noun for them, such as `table` or `row`.
    package private(set) var compared: [String: Int] = [:]
    private let patterns: [String]
    private static let notStarted = ["no longer runs", "no longer listens", "no longer has a ready pod"]

    /// Compares two surveys.
    ///
    /// - Parameter patterns: The labels of what may differ, with `*` for any text.
    package init(
        from before: LabSurvey, to after: LabSurvey, churn: Churn = Churn(), allowing patterns: [String] = []
    ) {
        self.patterns = patterns
        unread = Set((before.unread + after.unread).map(\.description)).sorted()
        let now = after.itemsByID
        let stopped = Set(before.items(.machine).filter { now[$0.id] == nil }.map(\.place))
        for old in LabSurvey.Kind.allCases.flatMap(before.items) {
            // What is gone with its machine or its database is reported once, as that.
            guard old.kind == .machine || !stopped.contains(old.place),
                old.parentID.map({ now[$0] != nil }) != false
            else { continue }
            if churn.isPassing(old) {
                churning.append(old.id)
            } else if let new = now[old.id] {
                compare(old, with: new, ignoring: churn.changes[old.id])
            } else if after.mayLack(old, unlike: before) {
                isIncomplete = isIncomplete || !allows(old)
            } else if old.parentID.flatMap({ now[$0]?.isOnlyCounted }) != true {
                add(
                    old,
                    old.kind == .port
                        ? "no longer listens" : old.states.contains("runs") ? "no longer runs" : "is gone")
            }
        }
        findSecondPrimaries(from: before, to: after)
        // A reason has room for few differences, and lost data matters more than a lost grant.
        let isLoss = { (one: Difference) in
            now[one.item.id].map { ($0.count ?? 0) < (one.item.count ?? 0) } ?? true
        }
        differences = differences.filter(isLoss) + differences.filter { !isLoss($0) }
    }

    /// Whether waiting may end a difference, because a service that is missing may still be starting.
    package var mayPass: Bool { isIncomplete || differences.contains(where: \.mayPass) }

    /// Whether all that differs is such a service.
    package var mayAllPass: Bool { differences.allSatisfy(\.mayPass) }

    /// The line of a case that would allow all the differences.
    ///
    /// Many differences in one folder or database are allowed by its name.
    package var declaration: String {
        let counts = Dictionary(grouping: differences, by: \.item.parentID).mapValues(\.count)
        var seen: Set<String> = []
        let entries = differences.flatMap { one in
            one.item.parentID.flatMap { counts[$0, default: 0] > 4 ? [$0] : nil } ?? one.declarations
        }
        let quoted = (patterns + entries).filter { seen.insert($0).inserted }.map {
            "\"\($0.replacing("\\", with: "\\\\").replacing("\"", with: "\\\""))\""
        }
        return "mayDiffer: [\(quoted.joined(separator: ", "))]"
    }

    private mutating func compare(
        _ old: LabSurvey.Item, with new: LabSurvey.Item, ignoring churn: Churn.Changes?
    ) {
        compared[old.kind.rawValue, default: 0] += 1
        if let count = old.count, count > 0 { compared[old.kind.member, default: 0] += count }
        if old.isOnlyCounted || new.isOnlyCounted { onlyCounted.append(old.id) }
        if churn != nil { churning.append(old.id) }
        var comparison = ItemComparison(old: old, new: new, ignoring: churn ?? .init())
        let all = comparison.changes
        guard !all.isEmpty else { return }
        func label(of column: String) -> String { "\(old.place): column \(old.name).\(column)" }
        comparison.ignoring.aspects.formUnion(
            (old.columns ?? []).filter { allows(label(of: $0)) }.map(Aspect.column))
        let left = comparison.changes
        let words = (left.isEmpty ? all : left).map(\.words)
        let columns = left.map(\.aspect) == [.rows] ? comparison.updatedColumns : []
        add(
            old, (words.prefix(3) + (words.count > 3 ? ["more"] : [])).joined(separator: ", and "),
            declaredBy: columns.isEmpty ? nil : columns.map(label), isDeclared: left.isEmpty)
    }

    /// After a failover, the old primary must not come back as one: both would take writes.
    private mutating func findSecondPrimaries(from before: LabSurvey, to after: LabSurvey) {
        for standby in before.items(.server) {
            guard let cluster = standby.about["standbyOf"] else { continue }
            let isPrimary = { (server: LabSurvey.Item) in server.about["primaryOf"] == cluster }
            let primaries = after.items(.server).filter(isPrimary)
            guard primaries.count > max(1, before.items(.server).count(where: isPrimary)),
                primaries.contains(where: { $0.id == standby.id })
            else { continue }
            let others = primaries.filter { $0.id != standby.id }.map(\.place).joined(separator: ", ")
            add(standby, "was a standby, and is a second primary beside \(others)")
        }
    }

    private mutating func add(
        _ item: LabSurvey.Item, _ words: String, declaredBy entries: [String]? = nil, isDeclared: Bool = false
    ) {
        let whereabouts = item.within.isEmpty || item.name.hasPrefix("/") ? "" : " (\(item.within))"
        let difference = Difference(
            words: "\(item.label) \(words)\(whereabouts)", declarations: entries ?? [item.label], item: item,
            mayPass: item.kind.starts && Self.notStarted.contains(words))
        if isDeclared || allows(item) { declared.append(difference) } else { differences.append(difference) }
    }

    /// A database or a folder is declared with all that is in it.
    private func allows(_ item: LabSurvey.Item) -> Bool {
        let isInFolder = [.file, .folder, .repository].contains(item.kind)
        return allows(item.label) || item.parentID.map { allows($0) } == true
            || (isInFolder
                && patterns.contains { fnmatch("\($0)/*", "\(item.place): folder \(item.name)", 0) == 0 })
    }

    private func allows(_ label: String) -> Bool {
        patterns.contains { $0 == label || fnmatch($0, label, 0) == 0 }
    }
}
