extension Churn {
    /// A column in which some cells change by themselves.
    struct Column: Codable, Sendable, Hashable {
        let name: String
        /// The names of the columns that identify a row.
        let key: [String]
    }

    /// The parts of one item that change in a quiet run.
    ///
    /// For a text file, ``lastingRows`` and ``replacedRows`` describe lines instead of rows.
    struct Changes: Codable, Sendable, Equatable {
        /// The properties of the item that are not compared at all, such as its size or its content.
        var aspects: Set<Aspect> = []
        /// If quiet runs have changed or deleted some rows, the checksums of all the other rows; otherwise nil.
        ///
        /// It is also nil if the exact cells that changed are known. ``updatedKeys`` then describes those cells.
        var lastingRows: Checksums?
        /// The checksums of the rows that quiet runs have changed or deleted.
        ///
        /// The set has a separate list for each quiet run. This shows whether the same rows change each time.
        var replacedRows: Set<Checksums>?
        /// If quiet runs have deleted some rows, the ids of the rows that were never deleted; otherwise nil.
        ///
        /// Losing one of these rows is a real loss. For example, the entry for `["id"]` has the checksums of their
        /// values in the column `id`.
        var lastingKeys: [[String]: Checksums]?
        /// For each column, the rows in which quiet runs have updated that column; nil if no update was found.
        ///
        /// Each `Checksums` value comes from one quiet run. It has one checksum for the id of each updated row.
        var updatedKeys: [Column: Set<Checksums>]?
    }
}

extension Churn.Changes {
    init(from old: LabSurvey.Item, to new: LabSurvey.Item) {
        let changes = ItemComparison(old: old, new: new).changes
        self.init(aspects: Set(changes.map(\.aspect)))
        if aspects.contains(.content) { learnChangedContent(from: old, to: new) }
        if aspects.contains(.rows) { narrowToChangedRows(from: old, to: new) }
    }

    private mutating func learnChangedContent(from old: LabSurvey.Item, to new: LabSurvey.Item) {
        aspects.insert(.fact("size"))
        if let oldLines = old.lines, let newLines = new.lines { learnRows(from: oldLines, to: newLines) }
    }

    /// Records which cells of a table a quiet run has changed, so that only those cells are ignored later.
    ///
    /// If no updated cell is found, as in a large table, it records the changed rows instead.
    private mutating func narrowToChangedRows(from old: LabSurvey.Item, to new: LabSurvey.Item) {
        guard let oldRows = old.rows, let newRows = new.rows else { return }
        aspects.remove(.rows)
        if let table = TableChanges(from: old, to: new, in: old.columns ?? []) {
            learnDeletedRows(of: table)
            learnUpdatedCells(of: table)
        }
        let hasFoundUpdatedCells = updatedKeys != nil
        if !hasFoundUpdatedCells { learnRows(from: oldRows, to: newRows) }
    }

    private mutating func learnRows(from oldRows: Checksums, to newRows: Checksums) {
        let (unchangedRows, changedRows) = oldRows.split(by: newRows)
        guard !changedRows.values.isEmpty else { return }
        lastingRows = unchangedRows
        replacedRows = [changedRows]
    }

    private mutating func learnDeletedRows(of table: TableChanges) {
        guard !table.gone.isEmpty else { return }
        let key = table.key
        let keptRows = Set(key.rows).subtracting(table.gone)
        lastingKeys = [key.columns: key.checksums(of: keptRows)]
    }

    private mutating func learnUpdatedCells(of table: TableChanges) {
        guard !table.updated.isEmpty else { return }
        let key = table.key
        var keysByColumn: [Churn.Column: Set<Checksums>] = [:]
        for (name, rows) in table.updated {
            let column = Churn.Column(name: name, key: key.columns)
            keysByColumn[column] = [key.checksums(of: rows)]
        }
        updatedKeys = keysByColumn
    }

    /// Combines the changes of two quiet runs.
    ///
    /// A row counts as changing if it has changed in either run. It counts as lasting only if it has stayed in both.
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
