import Ledger

/// `DROP DATABASE`, typed into the wrong window: the app's own database is gone, and its clients are disconnected.
struct DatabaseDropped: Fault {
    let kind = "database dropped"
    let vantage = "a client on another machine"
    private let database = "shortener"

    var target: String { "\(database) on \(Database.machine)" }

    /// Clients of other databases keep working.
    let bystanders: Set<StoreKind> = [.postgres]

    /// Drops it as its administrator.
    func inject(into lab: Lab) async throws {
        _ = try await lab.database.ask("DROP DATABASE \(database) WITH (FORCE)")
    }

    /// Confirms that a client is told that the database does not exist.
    func confirm(in lab: Lab) async throws -> String {
        try await lab.database.refuses(
            "SELECT 1", in: database, saying: "database \"\(database)\" does not exist")
    }
}
