import Ledger

/// A bad migration: among harmless statements, one drops a table, while everybody else goes on writing.
struct TableDropped: Fault {
    let kind = "table dropped by a migration"
    let vantage = "a client on another machine"
    private let database = "erp"
    private let table: String

    /// Drops `invoices`, which no client writes to, so that all writes must survive; or `ledger`, the clients' own table.
    init(_ table: String = "invoices") { self.table = table }

    var target: String { "\(database).\(table) on \(Database.machine)" }

    /// Clients that do not write to the table keep working.
    var bystanders: Set<StoreKind> { table == "ledger" ? [.app] : [.app, .postgres] }

    /// Runs the migration as the administrator, in one transaction as migrations are.
    func inject(into lab: Lab) async throws {
        _ = try await lab.database.ask(
            """
            BEGIN;
            COMMENT ON TABLE customers IS NULL;
            DROP TABLE \(table);
            COMMENT ON COLUMN customers.city IS NULL;
            COMMIT
            """, in: database)
    }

    /// Confirms that a client is told that the table does not exist.
    func confirm(in lab: Lab) async throws -> String {
        try await lab.database.refuses(
            "SELECT 1 FROM \(table) LIMIT 1", in: database, saying: "relation \"\(table)\" does not exist")
    }
}
