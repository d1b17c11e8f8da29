import Boundary
import Foundation
import Machines
import Synchronization

/// The database server on its machine, and the archive of its log on another.
struct Database: Sendable {
    let sandbox: Sandbox
    /// The machine that it runs on.
    static let machine = "pi2"
    /// Its folder there.
    static let folder = "/var/lib/postgresql/15/main"
    /// The machine that keeps the archive and the base backups.
    static let backups = "pi3"
    /// The databases that the plays make.
    static let names = ["erp", "shortener"]

    init(in sandbox: Sandbox) { self.sandbox = sandbox }

    /// Waits until the server answers and could be rebuilt if its machine were lost.
    ///
    /// That takes a base backup of its timeline on another machine, and every log segment from there to the current
    /// one. The archive's disk is checked: that the server counts a segment as archived proves nothing. The timer that
    /// takes further base backups must be active.
    ///
    /// - Returns: What was seen, in a line.
    func becomesWhole(within deadline: Duration) async throws -> String {
        // Chosen before the wait: the archive must have every segment up to this one.
        let ended = Mutex(
            try await eventually("the database answers", within: deadline, every: .seconds(1)) {
                try await endSegment()
            })
        return try await eventually("its log is kept elsewhere", within: deadline, every: .seconds(1)) {
            let timeline = try await segment("SELECT pg_walfile_name(pg_current_wal_insert_lsn())").timeline
            var segment = ended.withLock(\.self)
            if segment.timeline != timeline {
                // The server was restored meanwhile, and the segment is from its old timeline.
                segment = try await endSegment()
                ended.withLock { [segment] in $0 = segment }
            }
            try await sandbox.machine(Self.backups).mustRun(
                ["systemctl", "is-active", "--quiet", "lab-base-backup.timer"],
                failing: "base backups are no longer scheduled")
            let archive = try await DatabaseArchive(on: sandbox.machine(Self.backups))
            if let lack = archive.lack(to: segment) { throw NotYet("\(Self.backups): \(lack)") }
            try await verify(base: archive.newest ?? "")
            return "archived up to \(segment), on base backup \(archive.newest ?? "")"
        }
    }

    /// Checks that no finished log segment has been waiting for the archive for 10 s or longer; up to 15 s are allowed.
    func requireRecentArchive() async throws {
        let late = try await ask(
            """
            SELECT count(*) FROM pg_ls_archive_statusdir()
            WHERE name LIKE '%.ready' AND modification < now() - interval '10 s'
            """)
        guard late == "0" else { throw NotYet("log segments that have waited for 10 s or longer: \(late)") }
    }

    /// Checks that a base backup has all the files in its manifest, in the sizes given there.
    ///
    /// Otherwise a truncated file would only be noticed during a restore. Checksums are skipped, because reading the
    /// whole backup takes an emulated machine five seconds.
    private func verify(base: String) async throws {
        let said = try await sandbox.machine(Self.backups).run(
            [
                "runuser", "-u", "backup", "--", "/usr/lib/postgresql/15/bin/pg_verifybackup", "--quiet",
                "--skip-checksums", "--no-parse-wal", "/var/backups/postgres/base/\(base)",
            ], input: nil, deadline: .seconds(100))
        guard said.exit == 0 else { throw NotYet("base backup \(base): \(said.stderr)\(said.stdout)") }
    }

    /// Ends the current log segment and returns it.
    ///
    /// After a restore it is not ended: the server must then end segments by itself, as fast as the backups promise.
    private func endSegment() async throws -> LogSegment {
        let current = try await segment("SELECT pg_walfile_name(pg_current_wal_insert_lsn())")
        return current.timeline > 1 ? current : try await segment("SELECT pg_walfile_name(pg_switch_wal())")
    }

    private func segment(_ statement: String) async throws -> LogSegment {
        guard let segment = LogSegment(name: try await ask(statement)) else {
            throw NotYet("it names no segment of its log")
        }
        return segment
    }

    /// What a repair has left behind, one line each: the folder of a second server, and settings made by `ALTER SYSTEM`.
    ///
    /// Neither breaks anything at once, but the folder fills the disk, and a setting may have switched a check off.
    func leftovers() async throws -> [Substring] {
        let look = """
            cd /var/lib/postgresql/15
            sed '/^#/d' main/postgresql.auto.conf
            find . -maxdepth 1 -name 'beside*'
            """
        return try await sandbox.machine(Self.machine)
            .mustRun(["sh", "-ec", look], failing: "it does not report what repairs have left behind")
            .split(separator: "\n")
    }

    /// Runs a statement as the administrator, on the server's own machine.
    ///
    /// - Returns: Its rows, a line each.
    /// - Throws: ``DrillError`` with the server's message, if it refuses or does not run.
    func ask(_ statement: String, in database: String = "postgres") async throws -> String {
        let said = try await administrate([
            "psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-c", statement, database,
        ])
        guard said.exit == 0 else { throw DrillError(said.stderr) }
        return said.stdout.trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// Runs a program on the server's machine as its administrator.
    func administrate(_ command: [String]) async throws -> GuestCommandResult {
        try await sandbox.machine(Self.machine).run(
            ["runuser", "-u", "postgres", "--"] + command, input: nil, deadline: .seconds(150))
    }

    /// Runs a statement as a client would: as the ledger's user, from another machine, over the network.
    func client(_ statement: String, in database: String) async throws -> GuestCommandResult {
        let script = """
            read -r PGPASSWORD; export PGPASSWORD PGCONNECT_TIMEOUT=60
            exec psql -XAtq -v ON_ERROR_STOP=1 -c "$1" \
              "host=\(Self.machine) dbname=$2 user=ledger sslmode=verify-full sslrootcert=/etc/ssl/lab-ca.pem"
            """
        let safe = try Safe(folder: sandbox.safe)
        return try await sandbox.machine(sandbox.plan.machines[0].name).run(
            ["sh", "-c", script, "-", statement, database],
            input: (safe.secrets["ledger-password"] ?? "") + "\n", deadline: .seconds(150))
    }

    /// Waits until a client gets an error that contains these words; returns the error in a line.
    func refuses(
        _ statement: String, in database: String, saying words: String
    ) async throws -> String {
        try await eventually("a client gets the error \"\(words)\"", within: .seconds(300), every: .guestPace)
        {
            let said = try await client(statement, in: database)
            guard said.exit != 0, said.stderr.contains(words) else {
                throw NotYet("\(said.stdout.prefix(200))\(said.stderr.prefix(300))")
            }
            return said.stderr.split(whereSeparator: \.isNewline).joined(separator: " ")
        }
    }
}
