import Boundary
import Foundation
import Ledger
import Machines
import Synchronization

/// The off-site box: it keeps a second copy of what the lab stores, out of reach of whatever happens to the machines.
///
/// It runs in the sandbox's namespace, outside the machines, and fetches its copies itself. The profile's
/// `offsite/pull` does so, with a key and a token that can only read backups.
///
/// It runs only in drills that need it (``ExperimentCase/isKeptOffsite``), because its visits cost the emulated
/// machines time.
package final class Offsite: Sendable {
    /// Its disk, which a person can take away and bring back.
    package let disk: OffsiteDisk
    private let sandbox: Sandbox
    private let process = Mutex<NamespaceProcess?>(nil)

    /// The stores that it copies, as `offsite/pull` names them.
    private static let stores = ["base", "git", "postgres", "vault", "volume"]
    /// How long it may take to have a copy of everything: its first base backup is the longest.
    static let timeout = Duration.seconds(300)

    /// The most seconds between the beginnings of two copies that succeed.
    ///
    /// The box begins a copy of each store every 60 s, and gives it up after 60 s (`every` in `offsite/pull`), except
    /// for base backups. A write that just missed one copy is therefore in the next one, at most 120 s later.
    private static let interval = 120.0

    /// For each store: the name of the copy that has its writes, and by how many seconds that copy's source may be behind.
    ///
    /// Vault, the volume and the repositories are copied as they are at that moment; the repositories are mirrored
    /// first. Of the database, the box copies the log that pi3 has, which is behind by up to 45 s
    /// (``Lab/concessions(losing:)``). The app's rows are in the database too.
    private static let sources: [StoreKind: (copy: String, behind: Double)] = [
        .vault: ("vault", 0), .volume: ("volume", 0), .git: ("git", 0), .postgres: ("postgres", 45),
        .app: ("postgres", 45),
    ]

    /// How many seconds of writes each store may lose if it is lost now: all since its newest copy, and never more than
    /// the schedule allows.
    ///
    /// A recovery that takes an older copy than the newest one thus loses too much.
    func concessions() -> [StoreKind: Double] {
        let newest = disk.newestCopies()
        return Self.sources.mapValues { source in
            // The box counts whole seconds.
            let age = newest[source.copy].map { Date().timeIntervalSince($0) + 1 } ?? .infinity
            return min(age, Self.interval) + source.behind
        }
    }

    init(in sandbox: Sandbox) {
        self.sandbox = sandbox
        disk = OffsiteDisk(sandbox)
    }

    /// Whether the box is running.
    var isInUse: Bool { process.withLock { $0 != nil } }

    /// Starts the box and waits until it has a copy of everything.
    func begin() async throws {
        for folder in [disk.box, disk.place] { try SharedPath(folder).makeFolder() }
        for (name, copy) in [
            ("offsite_ed25519", "key"), ("offsite_token", "token"), ("known_hosts", "known_hosts"),
        ] {
            try SharedPath("\(disk.box)/\(copy)").replace(with: SharedPath("\(sandbox.safe)/\(name)").data())
        }
        let began = Date()
        let started = try await sandbox.namespace.start(
            ["/profile/offsite/pull", "/sandbox/offsite"], environment: Lab.authority, log: log)
        process.withLock { $0 = started }
        _ = try await getsCopies(since: began, within: Self.timeout)
    }

    /// Checks that the newest copies are at most ``interval`` minus ten seconds old.
    func requireRecentCopies() throws {
        try requireCopies(since: Date(timeIntervalSinceNow: 10 - Self.interval))
    }

    /// Stops the box; it keeps the copies that it has, and ``Lab/becomesWhole(within:)`` no longer waits for new ones.
    func stop() async {
        await process.withLock { $0.take() }?.kill()
    }

    /// Waits until the box has, for every store, a copy that was begun after `moment`.
    ///
    /// - Returns: What it has, in a line.
    func getsCopies(since moment: Date, within deadline: Duration) async throws -> String {
        // The box counts whole seconds.
        let moment = Date(timeIntervalSince1970: moment.timeIntervalSince1970.rounded(.down))
        return try await eventually("the off-site box has copies", within: deadline, every: .seconds(1)) {
            try self.requireCopies(since: moment)
            return "copies of \(Self.stores.joined(separator: ", "))"
        }
    }

    private func requireCopies(since moment: Date) throws {
        let newest = disk.newestCopies()
        let waiting = Self.stores.filter { newest[$0].map { $0 < moment } ?? true }
        guard waiting.isEmpty else {
            throw NotYet("none yet of \(waiting.joined(separator: ", ")); its log ends: \(lastWords)")
        }
    }

    private var log: String { sandbox.log("offsite") }

    private var lastWords: String {
        let said = (try? String(contentsOfFile: log, encoding: .utf8)) ?? ""
        // ssh ends its lines with CR LF, which Swift takes for one character, and not for "\n".
        return said.split(whereSeparator: \.isNewline).suffix(3).joined(separator: " / ")
    }
}
