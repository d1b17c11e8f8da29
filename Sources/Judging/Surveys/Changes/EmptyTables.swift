/// The tables of one database that are empty in the lab.
///
/// An empty table cannot show what a migration does to rows.
package struct EmptyTables {
    /// The label of the database, such as `office: database books`.
    package let database: String
    /// The names of those that the change has altered.
    package let altered: [String]
    /// Whether a migration may have run unseen: a `.sql` file has changed, or an altered database has no rows at all.
    package let mayHideMigration: Bool
    /// Whether the change may have run a migration on this database.
    ///
    /// It is true if the database was altered. Any changed `.sql` file counts too, because a `DELETE` or an `UPDATE`
    /// leaves no trace in an empty table.
    package let isMigrated: Bool

    /// Returns the empty tables, grouped by their databases.
    package static func all(in data: DataItems, after effects: [Effect], churn: Churn) -> [EmptyTables] {
        let alteredIDs = Set(effects.map(\.item.id))
        let alteredDatabases = Set(effects.compactMap(\.item.parentID))
        let touchesSQL = effects.contains { $0.item.name.hasSuffix(".sql") }
        let emptyTables = data.contents.filter { isEmptyTableOfTheUser($0, churn: churn) }
        let tablesByDatabase = Dictionary(grouping: emptyTables) { $0.parentID ?? $0.place }
        return tablesByDatabase.sorted { $0.key < $1.key }.map { database, tables in
            let altered = tables.filter { alteredIDs.contains($0.id) }.map(\.name).sorted()
            let isAltered = alteredDatabases.contains(database)
            let hasRows = data.contents.contains {
                $0.parentID == database && $0.isTableOfTheUser && $0.count != 0
            }
            return EmptyTables(
                database: database, altered: altered, mayHideMigration: touchesSQL || (isAltered && !hasRows),
                isMigrated: touchesSQL || isAltered)
        }
    }

    private static func isEmptyTableOfTheUser(_ item: LabSurvey.Item, churn: Churn) -> Bool {
        guard item.kind == .table, item.count == 0, !churn.hasGrown(item) else { return false }
        // "of large objects" is no real table. The survey adds it to every PostgreSQL database.
        return !item.hasTestRecordsOfDrill && item.name != "of large objects"
    }
}
