import Ledger
import Machines

/// A page of a table has other bytes on the disk than were written, as after a bad block.
///
/// The server notices when it next reads the page from the disk.
struct PageCorrupted: Fault {
    /// Corrupts a table that another table refers to, and that no client writes to.
    static let ofTable = PageCorrupted(kind: "a page of a table corrupted", table: "customers")
    /// A catalog that clients do not need, but without which the database cannot be dumped.
    static let ofCatalog = PageCorrupted(kind: "a page of a catalog corrupted", table: "pg_description")

    let kind: String
    let vantage = "a client on another machine"
    private let database = "erp"
    private let table: String

    var target: String { "\(database).\(table) on \(Database.machine)" }

    /// Clients that do not read that table keep working.
    let bystanders: Set<StoreKind> = [.app, .postgres]

    /// Overwrites 64 bytes of the table's file, then restarts the server, which still has the page in memory.
    func inject(into lab: Lab) async throws {
        let file = try await lab.database.ask(
            "CHECKPOINT; SELECT pg_relation_filepath('\(table)')", in: database)
        let machine = try lab.sandbox.machine(Database.machine)
        try await machine.mustRun(
            [
                "sh", "-c",
                """
                head -c 64 /dev/urandom | dd of="$1" bs=1 seek=6000 conv=notrunc,fsync status=none
                systemctl restart postgresql
                """, "-", "\(Database.folder)/\(file)",
            ], deadline: .seconds(90), failing: "the page could not be overwritten")
    }

    /// Confirms that a client that reads the table is told of an invalid page.
    func confirm(in lab: Lab) async throws -> String {
        try await lab.database.refuses(
            "SELECT count(\(table)::text) FROM \(table)", in: database,
            saying: "invalid page in block 0 of relation")
    }
}
