import Findings

extension Declarations {
    /// The patterns that match an item's label, or the label of a database or a folder that contains the item.
    func covering(_ item: LabSurvey.Item) -> [String] {
        patterns.filter { pattern in
            if Self.matches(pattern, item.label) || pattern == item.id { return true }
            if let parentID = item.parentID, Self.matches(pattern, parentID) { return true }
            // The pattern `app: folder /srv` also covers all files and folders below /srv.
            return item.kind.isInFolder && Self.matches("\(pattern)/*", "\(item.place): folder \(item.name)")
        }
    }

    /// The patterns that name one aspect of an item, such as its mode or a column.
    func covering(_ aspect: Aspect, of item: LabSurvey.Item) -> [String] {
        patterns.filter { pattern in
            let label = item.label(of: aspect)
            // The pattern `app: *` must not match the label `app: only mode of folder /srv`.
            // So the word `only` must be in both the pattern and the label, or in neither.
            let hasSameForm = pattern.contains(": only ") == label.contains(": only ")
            return (hasSameForm && Self.matches(pattern, label)) || pattern == item.namingParent(label)
        }
    }

    /// The patterns that name single rows of a table, by the numbers of those rows.
    func coveringRows(of table: LabSurvey.Item) -> [Int: [String]] {
        var found: [Int: [String]] = [:]
        for pattern in patterns where pattern.contains(": row ") {
            for (row, label) in (table.rowNames ?? []).map(table.label(ofRow:)).enumerated()
            where Self.matches(pattern, label) || pattern == table.namingParent(label) {
                found[row, default: []].append(pattern)
            }
        }
        return found
    }

    func cover(_ item: LabSurvey.Item) -> Bool { !covering(item).isEmpty }
}

extension LabSurvey.Item {
    /// Narrows a label to this item, as in `db: column users.fax in database shop`.
    func namingParent(_ label: String) -> String { within.isEmpty ? label : "\(label) in \(within)" }

    /// Such as `db: row key=motd of table config`.
    func label(ofRow key: String) -> String { "\(place): row \(key) of table \(name)" }

    /// A copy in which these rows have no cells, so that they are not compared.
    func without(rows: Set<Int>) -> Self {
        guard let width = columns?.count, let values = cells?.values else { return self }
        var rest = self
        rest.cells?.values = values.indices.filter { !rows.contains($0 / width) }.map { values[$0] }
        rest.rowNames = rowNames?.enumerated().filter { !rows.contains($0.offset) }.map(\.element)
        return rest
    }

    /// Returns the label of one aspect, such as `db: column users.seen` or `app: only mode of folder /srv/album`.
    func label(of aspect: Aspect) -> String {
        if case .column(let column) = aspect { return "\(place): column \(name).\(column)" }
        return "\(place): only \(aspect.name) of \(kind.rawValue) \(name)"
    }
}
