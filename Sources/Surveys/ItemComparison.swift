/// Finds the losses of one item between two readings.
///
/// Additions do not count.
struct ItemComparison {
    let old: LabSurvey.Item
    let new: LabSurvey.Item
    let ignoring: Churn.Changes
    /// The comparison of the rows; nil if the item has none, or they were only counted.
    let rows: RowComparison?
    /// The same for the lines of a text file whose content has changed, and may change.
    private(set) var lines: RowComparison?

    init(old: LabSurvey.Item, new: LabSurvey.Item, ignoring: Churn.Changes = .init()) {
        self.old = old
        self.new = new
        self.ignoring = ignoring
        rows = RowComparison(from: old, to: new, ignoring: ignoring)
        if ignoring.aspects.contains(.content), old.facts["content"] != new.facts["content"],
            let was = old.lines, let now = new.lines
        {
            lines = RowComparison(from: was, to: now, ignoring: ignoring)
        }
    }

    func alsoIgnoring(_ aspects: [Aspect]) -> ItemComparison {
        var more = ignoring
        more.aspects.formUnion(aspects)
        return more == ignoring ? self : ItemComparison(old: old, new: new, ignoring: more)
    }

    var changes: [ItemChange] {
        var found = lostRows.map { [$0] } ?? []
        if let lines, lines.lost > 0 { found.append(otherLines(lines.lost)) }
        if let repeats = new.rows.flatMap({ old.rows?.count(repeatedIn: $0) }), repeats > 0,
            !ignoring.aspects.contains(.rows)
        {
            found.append(.repeated(repeats))
        }
        if let was = old.position, let now = new.position, now < was {
            found.append(.behind(was: was, now: now))
        }
        if old.facts != new.facts {
            for (name, was) in old.facts.sorted(by: <) {
                guard let now = new.facts[name], now != was else { continue }
                found.append(.otherFact(name, was: was, now: now))
            }
        }
        // What could not be read has no parts and states, and has not lost them.
        if new.doubt == nil || new.isOnlyCounted {
            found += old.states.filter { !new.states.contains($0) }.map(ItemChange.lostState)
            for (name, was) in old.parts.sorted(by: <) where new.parts[name] != was {
                found.append(new.parts[name] == nil ? .lostPart(name) : .otherPart(name))
            }
        }
        return found.filter { !ignoring.aspects.contains($0.aspect) }
    }

    /// The rows or lines that are gone, including those that also go in a quiet run.
    var goneRows: ItemChange? {
        if let lines, lines.gone > 0 { return otherLines(lines.gone) }
        guard let had = old.count, let has = new.count else { return nil }
        guard has >= had else { return .fewer(had: had, has: has) }
        return rows.flatMap { $0.gone > 0 ? .otherRows(min($0.gone, had), of: had, columns: []) : nil }
    }

    /// Whether enough of its content was compared and found again; a heading alone shows nothing.
    var showsContent: Bool {
        if old.isWhole { return old.about["digest"] != nil && old.about["digest"] == new.about["digest"] }
        if let lines, let had = old.lines?.values.count {
            let compared = had - lines.masked
            return lines.lost == 0 && lines.masked <= max(compared, compared > 0 ? Self.fewLines : 0)
        }

        return old.facts["content"] == new.facts["content"]
    }

    /// So many may change by themselves even if they are the greater part, as in a status file.
    private static let fewLines = 5

    private var lostRows: ItemChange? {
        guard let had = old.count, let has = new.count else { return nil }
        let lost = rows?.lost ?? had - has
        guard lost > 0 else { return nil }
        guard has >= had else { return .fewer(had: had, has: has) }
        return .otherRows(min(lost, had), of: had, columns: rows?.columns ?? [])
    }

    private func otherLines(_ count: Int) -> ItemChange {
        .otherLines(
            count, had: old.lines?.values.count ?? 0, has: new.lines?.values.count ?? 0,
            isJSON: old.isJSON == true)
    }
}
