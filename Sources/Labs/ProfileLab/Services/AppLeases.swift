import Boundary
import Machines

/// The app's leases of a database password, as Vault counts them and as the database does.
///
/// Vault does not say which role belongs to a lease, so only the numbers of both can be compared. A database that was
/// restored from a backup has roles whose leases Vault has revoked since, which nobody will ever drop. It lacks the
/// roles of leases that Vault still renews.
struct AppLeases {
    let vault: Vault
    let database: Database

    private static let path = "database/creds/canary"

    /// Revokes the app's leases and makes its agent take a new one, so that the roles in every backup differ from the
    /// leases.
    ///
    /// Only the numbers of roles and leases can be compared, and a restored database may be from any moment before. So
    /// there must be more leases at the end than there were roles at any time: each attempt adds one more that nobody
    /// uses. The server archives a log segment 30 s after its first change, so if an attempt takes 20 s or more, it is
    /// repeated, at most twice. On a host that is too slow even then, the drill tests less of the section, but reports
    /// nothing false.
    func renew(within deadline: Duration) async throws {
        for attempt in 1...3 {
            if try await renew(adding: attempt, within: deadline) < .seconds(20) { return }
        }
    }

    /// Renews once and adds `unused` extra leases; returns the time since it started a new log segment.
    private func renew(adding unused: Int, within deadline: Duration) async throws -> Duration {
        let before = Set(try await roles())
        let (old, node) = try await eventually(
            "Vault lists the app's leases", within: deadline, every: .guestPace
        ) { try await leases() }
        let began = ContinuousClock.now
        _ = try await database.ask("SELECT pg_switch_wal()")
        for lease in old {
            try await eventually("an older lease is revoked", within: deadline, every: .guestPace) {
                try await node.revoke(lease: "\(Self.path)/\(lease)", token: vault.safe.rootToken)
            }
        }
        try await database.sandbox.everyMachine {
            try await $0.mustRun(
                ["systemctl", "try-restart", CanaryApp.agent], deadline: .seconds(90),
                failing: "the app's agent does not start again")
        }
        try await eventually("the app has a new lease", within: deadline, every: .seconds(1)) {
            let new = try await roles().filter { !before.contains($0) }
            guard !new.isEmpty else { throw NotYet("the database has no new role for the app") }
        }
        for _ in 0..<unused {
            _ = try await node.send("GET", Self.path, token: vault.safe.rootToken, deadline: .seconds(30))
        }
        return began.duration(to: .now)
    }

    /// The app's leases, as the active node knows them.
    private func leases() async throws -> (out: [String], by: VaultNode) {
        let survey = await vault.survey()
        guard let leader = survey.leader else { throw NotYet(survey.description) }
        let node = try vault.node(leader)
        return (try await node.leases(below: Self.path, token: vault.safe.rootToken), node)
    }

    private func roles() async throws -> [String] {
        try await database.ask("SELECT rolname FROM pg_roles WHERE rolname LIKE 'v-%'")
            .split(separator: "\n").map(String.init)
    }

    /// Waits until there are as many roles as leases, and at least one of each.
    ///
    /// - Returns: What was seen, in a line.
    func becomeClean(within deadline: Duration) async throws -> String {
        try await eventually("the app's leases are clean", within: deadline, every: .seconds(1)) {
            let leases = try await leases().out
            let roles = try await roles().count
            guard roles == leases.count, !leases.isEmpty else {
                throw NotYet(
                    "Vault has \(leases.count) active leases, but the database has \(roles) roles for them")
            }
            return "\(leases.count) out"
        }
    }
}
