extension Churn {
    /// A column whose cells change by themselves, and the columns by which their rows are known.
    struct Column: Codable, Sendable, Hashable {
        let name: String, key: [String]
    }

    /// The parts of one item that change in a quiet run.
    ///
    /// The lines of a text file count as its rows.
    struct Changes: Codable, Sendable, Equatable {
        /// The aspects that are not compared at all.
        var aspects: Set<Aspect> = []
        /// The whole rows that have stayed, if others have not.
        var lastingRows: Checksums?
        /// The rows that did not stay, with one entry for each reading.
        var replacedRows: Set<Checksums>?
        /// The keys of a table's rows that have stayed, if others are gone, by the columns of the key.
        var lastingKeys: [[String]: Checksums]?
        /// The keys of the rows that were updated in a column, as each reading has found them.
        var updatedKeys: [Column: Set<Checksums>]?
    }
}

extension Churn.Changes {
    init(from old: LabSurvey.Item, to new: LabSurvey.Item) {
        self.init(aspects: Set(ItemComparison(old: old, new: new).changes.map(\.aspect)))
        if aspects.contains(.content) {
            aspects.insert(.fact("size"))
            if let was = old.lines, let now = new.lines { learnRows(from: was, to: now) }
        }
        guard let was = old.rows, let now = new.rows, aspects.remove(.rows) != nil else { return }
        if let table = TableChanges(from: old, to: new, in: old.columns ?? []) { learnCells(of: table) }
        if updatedKeys == nil { learnRows(from: was, to: now) }
    }

    private mutating func learnRows(from was: Checksums, to now: Checksums) {
        let (shared, missing) = was.split(by: now)
        if !missing.values.isEmpty {
            lastingRows = shared
            replacedRows = [missing]
        }
    }

    private mutating func learnCells(of table: TableChanges) {
        let key = table.key
        if !table.gone.isEmpty {
            lastingKeys = [key.columns: key.checksums(of: Set(key.rows).subtracting(table.gone))]
        }
        guard !table.updated.isEmpty else { return }
        updatedKeys = Dictionary(
            uniqueKeysWithValues: table.updated.map {
                (Churn.Column(name: $0, key: key.columns), [key.checksums(of: $1)])
            })
    }

    func adding(_ other: Self) -> Self {
        func merge<Value>(_ field: KeyPath<Self, Value?>, _ both: (Value, Value) -> Value) -> Value? {
            guard let own = self[keyPath: field] else { return other[keyPath: field] }
            return other[keyPath: field].map { both(own, $0) } ?? own
        }
        return Self(
            aspects: aspects.union(other.aspects),
            lastingRows: merge(\.lastingRows) { $0.shared(with: $1) },
            replacedRows: merge(\.replacedRows) { $0.union($1) },
            lastingKeys: merge(\.lastingKeys) { $0.merging($1) { $0.shared(with: $1) } },
            updatedKeys: merge(\.updatedKeys) { $0.merging($1) { $0.union($1) } })
    }
}
