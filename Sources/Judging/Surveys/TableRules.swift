/// What a table demands of its rows, as the catalog of its database has it.
struct TableRules: Codable, Sendable, Equatable {
    struct Condition: Codable, Sendable, Equatable {
        /// Such as `a unique index`.
        let what: String
        /// A row meets the condition if it has NULL in any of these.
        let columns: [String]
        /// The digest of its expression; nil for a key on plain columns.
        var definition: String?
    }

    var types: [String: String] = [:]
    var notNull: [String] = []
    /// The columns that have a default, or that the database generates.
    var filled: [String] = []
    var conditions: [Condition] = []
}

extension AlteredTable {
    /// What the change has done to the table's definition that could refuse or lose old rows, such as `adds a check`.
    ///
    /// A rule is harmless if the old rows have met it before, or meet it because they have NULL in a new column.
    var risksToOldRows: [String] {
        guard let was = old.rules, let now = new.rules else { return [] }
        func newName(_ column: String) -> String { renamed[column] ?? column }
        let optional = added.filter { !now.filled.contains($0) && !now.notNull.contains($0) }
        let conditions = now.conditions.filter { condition in
            let wasMet = was.conditions.contains {
                $0.what == condition.what && $0.definition == condition.definition
                    && $0.columns.map(newName).allSatisfy(condition.columns.contains)
            }
            return !wasMet && !condition.columns.contains(where: optional.contains)
        }
        let converted = was.types.keys.filter {
            now.types[newName($0), default: was.types[$0] ?? ""] != was.types[$0]
        }
        let required = now.notNull.filter {
            added.contains($0) ? !now.filled.contains($0) : !was.notNull.map(newName).contains($0)
        }
        return replacement + converted.sorted().map { "gives \($0) another type" }
            + required.map { "requires \($0)" } + conditions.map { "adds \($0.what)" }
    }

    /// Ids are also new after a dump has been loaded, but that database no longer notes its statements.
    private var replacement: [String] {
        guard new.statements != nil else { return [] }
        let newIDs = Dictionary(zip(new.columns ?? [], new.columnIDs ?? [])) { first, _ in first }
        let replaced = zip(old.columns ?? [], old.columnIDs ?? []).filter { newIDs[$0, default: $1] != $1 }
        let isWholeTable = !replaced.isEmpty && replaced.count == old.columns?.count
        return isWholeTable ? ["replaces it"] : replaced.map { column, _ in "replaces \(column)" }
    }
}

extension LabSurvey.Item {
    /// False in records of version 2.0.0, whose visit has not looked for new rows.
    package var hasKnownRules: Bool { rules != nil }
}
