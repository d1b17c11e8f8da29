extension Churn {
    /// A column in which some cells change by themselves.
    struct Column: Codable, Sendable, Hashable {
        let name: String
        /// The names of the columns that identify a row.
        let key: [String]
    }

    /// The parts of one item that change in a quiet run, which is a run of the lab without a fault.
    ///
    /// For a text file, the properties about rows describe the file's lines.
    struct Changes: Codable, Sendable, Equatable {
        /// The properties of the item that are not compared at all, such as its size or its content.
        var aspects: Set<Aspect> = []
        /// The checksums of the rows that no quiet run has changed or deleted.
        ///
        /// Nil means that no changed row was recorded here, so that all rows count as unchanged.
        var lastingRows: Checksums?
        /// The checksums of the rows that changed or disappeared, with one list for each survey of a quiet run.
        var replacedRows: Set<Checksums>?
        /// The keys of the rows that were not deleted; nil if no row was deleted.
        ///
        /// The dictionary is indexed by the names of the columns that form the key.
        var lastingKeys: [[String]: Checksums]?
        /// For each column, the keys of the rows that were updated in it, with one list for each survey of a quiet run.
        var updatedKeys: [Column: Set<Checksums>]?
    }
}

extension Churn.Changes {
    /// Learns which parts of an item have changed between two surveys of a quiet run.
    init(from old: LabSurvey.Item, to new: LabSurvey.Item) {
        let changes = ItemComparison(old: old, new: new).changes
        self.init(aspects: Set(changes.map(\.aspect)))
        if aspects.contains(.content) {
            aspects.insert(.fact("size"))
            if let oldLines = old.lines, let newLines = new.lines { learnRows(from: oldLines, to: newLines) }
        }
        guard let oldRows = old.rows, let newRows = new.rows, aspects.contains(.rows) else { return }
        // Instead of ignoring all rows, ignore only the cells or the rows that have changed.
        aspects.remove(.rows)
        if let table = TableChanges(from: old, to: new, in: old.columns ?? []) { learnCells(of: table) }
        // If no updated cell could be found by a key, the changed rows are ignored as a whole.
        if updatedKeys == nil { learnRows(from: oldRows, to: newRows) }
    }

    private mutating func learnRows(from oldRows: Checksums, to newRows: Checksums) {
        let (shared, missing) = oldRows.split(by: newRows)
        guard !missing.values.isEmpty else { return }
        lastingRows = shared
        replacedRows = [missing]
    }

    private mutating func learnCells(of table: TableChanges) {
        let key = table.key
        if !table.gone.isEmpty {
            let keptRows = Set(key.rows).subtracting(table.gone)
            lastingKeys = [key.columns: key.checksums(of: keptRows)]
        }
        guard !table.updated.isEmpty else { return }
        var keysByColumn: [Churn.Column: Set<Checksums>] = [:]
        for (name, rows) in table.updated {
            let column = Churn.Column(name: name, key: key.columns)
            keysByColumn[column] = [key.checksums(of: rows)]
        }
        updatedKeys = keysByColumn
    }

    /// Combines the changes of two quiet runs.
    ///
    /// A row counts as lasting only if it has lasted in both runs.
    func adding(_ other: Self) -> Self {
        var sum = self
        sum.aspects.formUnion(other.aspects)
        if let rows = other.lastingRows {
            sum.lastingRows = lastingRows?.shared(with: rows) ?? rows
        }
        if let rows = other.replacedRows {
            sum.replacedRows = replacedRows?.union(rows) ?? rows
        }
        if let keys = other.lastingKeys {
            sum.lastingKeys = (lastingKeys ?? [:]).merging(keys) { existing, added in
                existing.shared(with: added)
            }
        }
        if let keys = other.updatedKeys {
            sum.updatedKeys = (updatedKeys ?? [:]).merging(keys) { existing, added in existing.union(added) }
        }
        return sum
    }
}
