/// A part of an item that can change.
enum Aspect: Codable, Sendable, Hashable {
    case rows, position
    case column(String)
    case fact(String)
    case state(String)
}

/// What one item has lost from one reading to the next; what it has gained does not count.
struct ItemComparison {
    let old: LabSurvey.Item
    let new: LabSurvey.Item
    var ignoring = Churn.Changes()

    /// Each change, in words that follow the item's name.
    var changes: [(aspect: Aspect, words: String)] {
        var found: [(aspect: Aspect, words: String)] = lostRows.map { [(.rows, $0)] } ?? []
        if let was = old.position, let now = new.position, now < was {
            found.append((.position, "is behind: it was at \(was), is at \(now)"))
        }
        for (name, was) in old.facts.sorted(by: { $0.key < $1.key }) {
            guard let now = new.facts[name], now != was else { continue }
            found.append(
                (.fact(name), name == "content" ? "has another content" : "had \(name) \(was), has \(now)"))
        }
        found += Set(old.states).subtracting(new.states).sorted().map { (.state($0), "no longer \($0)") }
        return found.filter { !ignoring.aspects.contains($0.aspect) }
    }

    /// The columns that have changed, if that is all that has happened to its rows.
    var updatedColumns: [String] {
        let changed = old.columns(changedIn: new).filter { !ignoring.aspects.contains(.column($0)) }
        return new.count ?? 0 < old.count ?? 0 || changed.first == old.columns?.first ? [] : changed
    }

    private var lostRows: String? {
        // A folder that has become small enough to be read has no count of its own.
        guard let had = old.count, let has = new.count ?? new.about["files"].flatMap({ Int($0) }) else {
            return nil
        }
        let missing = missingRows ?? had - has
        guard missing > 0 else { return nil }
        guard has >= had else { return "had \(had.of(old.kind.member)), has \(has)" }
        let columns = updatedColumns
        return columns.isEmpty
            ? "has lost or changed \(missing) of its \(had.of(old.kind.member))"
            : "has other values of \(columns.joined(separator: ", ")) in \(missing) of its \(had.of("row"))"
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

extension Int {
    fileprivate func of(_ noun: String) -> String { "\(self) \(noun)\(self == 1 ? "" : "s")" }
}
