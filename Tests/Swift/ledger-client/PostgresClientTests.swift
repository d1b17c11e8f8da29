import Boundary
import Foundation
import Ledger
import Synchronization
import TestSupport
import Testing

/// PostgreSQL through libpq, if this host has a server; without one, only the lab tests this.
@Suite(.slow, .enabled(if: hasServer, "no PostgreSQL here"))
struct PostgresClientTests {
    func withServer(
        timeout: Int = 3000, _ body: (Case, _ server: pid_t) async throws -> Void
    ) async throws {
        var stores = try Case()
        defer { stores.remove() }
        try await stores.makeCertificate()
        let (script, port) = try await stores.serve("database.py")
        defer { script.kill() }
        let text = try String(contentsOfFile: stores.folder + "/postgres.pid", encoding: .utf8)
        let server = try #require(pid_t(text))
        // On SIGQUIT a postmaster exits at once, and its children with it.
        defer { kill(server, SIGQUIT) }
        try stores.use(
            .postgres(address: "localhost:\(port)", database: "erp", user: "ledger", sslMode: "verify-full"),
            secret: #"p'a\ss"#, timeout: timeout)
        try await body(stores, server)
        kill(server, SIGQUIT)
        // The folder may be removed only when the server no longer writes to it.
        _ = await script.exit()
    }

    @Test func whatIsAcknowledgedIsReadBack() async throws {
        try await withServer(timeout: 20_000) { stores, _ in
            try await stores.write { $0.acknowledged.count >= 10 }
            let account = try await stores.account()
            #expect(account.judgement.isSound == true, "\(account)")
            #expect(account.judgement.unknown == 0)
        }
    }

    /// Runs SQL statements as the server's administrator.
    func say(_ statements: String, to stores: Case) throws {
        let port = try String(contentsOfFile: stores.folder + "/database.py.port", encoding: .utf8).dropLast()
        let psql = Process()
        psql.executableURL = URL(filePath: "/usr/bin/env")
        psql.arguments = [
            "psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-h", stores.folder + "/data", "-p", "\(port)", "-U",
            "root",
            "-c", statements, "erp",
        ]
        psql.standardOutput = FileHandle.nullDevice
        try psql.run()
        psql.waitUntilExit()
        try #require(psql.terminationStatus == 0)
    }

    /// The server answers `INSERT 0 1`, but keeps nothing.
    @Test func aServerThatAcknowledgesWithoutWritingLoses() async throws {
        try await withServer(timeout: 20_000) { stores, _ in
            try say(
                """
                CREATE FUNCTION forget() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS
                $$ BEGIN DELETE FROM public.ledger WHERE number = NEW.number; RETURN NULL; END $$;
                CREATE TRIGGER forget AFTER INSERT ON ledger FOR EACH ROW EXECUTE FUNCTION forget()
                """, to: stores)
            try await stores.write { $0.acknowledged.count >= 3 }
            let account = try await stores.account()
            #expect(account.judgement.isSound == false)
            #expect(account.judgement.lost.starts(with: [1, 2, 3]))
        }
    }

    /// The table's file is gone, and what was written to it with it.
    @Test func aTableWithoutItsFileIsDamaged() async throws {
        try await withServer(timeout: 20_000) { stores, _ in
            var stores = stores
            stores.clients[0].readTimeout = 8000
            try await stores.write { $0.acknowledged.count >= 3 }
            let note = stores.folder + "/data/path"
            try say("COPY (SELECT pg_relation_filepath('ledger')) TO '\(note)'", to: stores)
            let path = try String(contentsOfFile: note, encoding: .utf8).trimmingCharacters(in: .newlines)
            try FileManager.default.removeItem(atPath: "\(stores.folder)/data/\(path)")
            let account = try await stores.account()
            #expect(account.judgement.isSound == false)
            #expect(account.complaint?.contains("its data is damaged: ") == true, "\(account)")
        }
    }

    /// A commit that waits for a standby is already done on the server.
    ///
    /// A client that is disconnected then never learns of it (PostgreSQL 15, 27.2.8 Synchronous Replication).
    @Test func anAcknowledgementThatIsDroppedIsUnknownAndRecovered() async throws {
        try await withServer { stores, _ in
            let halted = Mutex(false)
            try await stores.write { history in
                let cut =
                    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
                if history.acknowledged.count >= 2, !halted.withLock({ $0 }) {
                    halted.withLock { $0 = true }
                    try? say("ALTER SYSTEM SET synchronous_standby_names = 'nobody'", to: stores)
                    try? say("SELECT pg_reload_conf()", to: stores)
                }
                if halted.withLock({ $0 }) { try? say(cut, to: stores) }
                return history.writes.count { $0.answered != nil && $0.outcome == .unknown } >= 2
            }
            let account = try await stores.account()
            #expect(account.judgement.isSound == true, "\(account)")
            #expect(account.judgement.recovered.count >= 2)
        }
    }

    @Test func aServerThatStandsStillIsUnknownInTimeAndGoesOnAfterwards() async throws {
        try await withServer { stores, server in
            let children = { @Sendable () -> [pid_t] in
                let path = "/proc/\(server)/task/\(server)/children"
                let text = (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
                return text.split(separator: " ").compactMap { pid_t($0) }
            }
            defer { for process in children() + [server] { kill(process, SIGCONT) } }
            let halted = Mutex(false)
            try await stores.write { history in
                let stopped = halted.withLock { $0 }
                if history.acknowledged.count >= 2, !stopped {
                    halted.withLock { $0 = true }
                    for process in children() + [server] { kill(process, SIGSTOP) }
                }
                // The first was in flight when the server stopped; nobody accepted the connections of the others.
                if stopped,
                    history.writes.count(where: { $0.outcome != .acknowledged && $0.answered != nil }) >= 3
                {
                    for process in children() + [server] { kill(process, SIGCONT) }
                }
                let last = history.writes.last { $0.answered != nil }
                let failed = history.writes.count { $0.outcome != .acknowledged && $0.answered != nil }
                return stopped && failed >= 3 && last?.outcome == .acknowledged
            }
            let account = try await stores.account()
            #expect(account.judgement.isSound == true, "\(account)")
            #expect(account.judgement.unknown + account.judgement.refused >= 3)
        }
    }

    @Test func aWrongPasswordRefuses() async throws {
        try await withServer(timeout: 20_000) { stores, _ in
            try stores.write("wrong", to: "secret")
            try await stores.write { $0.writes.contains { $0.outcome == .refused } }
            let text = try String(contentsOfFile: stores.journalPath, encoding: .utf8)
            #expect(text.contains("password authentication failed"))
            #expect(!text.contains("wrong"))
            var stores = stores
            stores.clients[0].readTimeout = 8000
            #expect(try await stores.account().judgement.isSound == nil)
        }
    }
}

/// Whether PostgreSQL's server is installed, and not only its client, which has a folder there, too.
private var hasServer: Bool {
    let versions = try? FileManager.default.contentsOfDirectory(atPath: "/usr/lib/postgresql")
    return (versions ?? []).contains {
        FileManager.default.isExecutableFile(atPath: "/usr/lib/postgresql/\($0)/bin/initdb")
    }
}
