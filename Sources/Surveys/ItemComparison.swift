/// What one item has lost from one reading to the next; what it has gained does not count.
struct ItemComparison {
    let old: LabSurvey.Item
    let new: LabSurvey.Item
    var ignoring = Churn.Changes()

    var changes: [Change] {
        var found = lostRows.map { [$0] } ?? []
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
            found += old.states.filter { !new.states.contains($0) }.map(Change.lostState)
            for (name, was) in old.parts.sorted(by: <) where new.parts[name] != was {
                found.append(new.parts[name] == nil ? .lostPart(name) : .otherPart(name))
            }
        }
        return found.filter { !ignoring.aspects.contains($0.aspect) }
    }

    private var lostRows: Change? {
        guard let had = old.count, let has = new.count else { return nil }
        let missing = missingRows ?? had - has
        guard missing > 0 else { return nil }
        guard has >= had else { return .fewer(had: had, has: has) }
        let changed = old.columns(changedIn: new).filter { !ignoring.aspects.contains(.column($0)) }
        // The first column is mostly the key. If it changes, rows are replaced and not updated.
        return .otherRows(
            min(missing, had), of: had, columns: changed.first == old.columns?.first ? [] : changed)
    }

    /// How many of the old rows are not among the new ones; nil if only their counts can be compared.
    private var missingRows: Int? {
        guard let oldRows = old.rows, let newRows = new.rows else { return nil }
        let missing = (ignoring.lastingRows?.shared(with: oldRows) ?? oldRows).count(missingFrom: newRows)
        guard missing > 0 else { return 0 }
        let compared = old.columns?.filter { !ignoring.aspects.contains(.column($0)) } ?? []
        guard let was = old.rows(of: compared), let now = new.rows(of: compared) else { return missing }
        return min(missing, was.count(missingFrom: now))
    }
}
