/// A table of PostgreSQL: one row for each write, each in a transaction of its own.
///
/// The table has no unique key, so that a write which was done twice shows.
final class PostgresClient: StoreClient {
    let namePrefix = ""
    private let parameters: [(String, String)]
    private var line: PostgresConnection?

    init(
        address: String, database: String, user: String, password: String, sslMode: String, authority: String
    ) throws {
        let parts = address.split(separator: ":")
        guard parts.count == 2, let port = UInt16(parts[1]) else {
            throw StoreError("postgres has the address \(address); it must be host:port")
        }
        parameters = [
            ("host", String(parts[0])), ("port", "\(port)"), ("dbname", database), ("user", user),
            ("password", password), ("sslmode", sslMode), ("sslrootcert", authority),
            ("gssencmode", "disable"), ("passfile", "/dev/null"), ("application_name", "ledger-client"),
        ]
    }

    func write(_ number: Int, _ content: String, timeout: Int) -> Answer {
        let deadline = Deadline(milliseconds: timeout)
        let open: PostgresConnection
        do {
            open = try line ?? connect(by: deadline, timeout: timeout)
        } catch { return .refused("\(error)") }
        line = open
        do {
            _ = try open.run(
                "INSERT INTO ledger(number, content) VALUES ($1, $2)", ["\(number)", content], by: deadline)
            return .acknowledged
        } catch {
            // After any error the next write opens a new connection, because the state of this one is uncertain.
            line = nil
            let words = error.state.map { "\($0) \(error)" } ?? "\(error)"
            return Self.isFinal(error.state) ? .refused(words) : .unknown(words)
        }
    }

    /// Whether a server's error says for certain that the transaction was rolled back.
    ///
    /// It does not if it reports a connection problem (08), an unknown completion (40003), a shutdown or crash of the
    /// server (57P), or a system or internal error (58, XX). A full disk (53100) is uncertain too: the server may have
    /// run out of space for its log after this commit, and then ended. Source: PostgreSQL 15, appendix A.
    static func isFinal(_ state: String?) -> Bool {
        guard let state else { return false }
        return !["08", "40003", "53100", "57P", "58", "XX"].contains { state.hasPrefix($0) }
    }

    func readAll(by deadline: Deadline) throws -> [Found] {
        let rows = try connect(by: deadline, timeout: deadline.left)
            .run("SELECT number, content FROM ledger ORDER BY number", by: deadline)
        return rows.map { Found(name: $0[0], content: $0[1]) }
    }

    private func connect(
        by deadline: Deadline, timeout: Int
    ) throws(PostgresConnection.Failure) -> PostgresConnection {
        // The server gives up a little earlier than the client, so that the client still gets its error.
        let options = "-c statement_timeout=\(max(1, timeout * 3 / 4)) -c synchronous_commit=on"
        return try PostgresConnection(
            parameters + [("options", options), ("tcp_user_timeout", "\(timeout)")], by: deadline)
    }
}
