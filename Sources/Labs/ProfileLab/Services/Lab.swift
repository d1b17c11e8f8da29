import Evidence
import Foundation
import Ledger
package import Machines

/// A restored sandbox with its services: all that a fault or a drill knows of the lab.
package struct Lab: Sendable {
    /// The isolated sandbox with the lab's machines.
    package let sandbox: Sandbox
    /// The lab's Vault.
    package let vault: Vault
    /// The app, which uses all the other services.
    let app: CanaryApp
    let volume: Volume
    let database: Database
    /// The off-site box, for drills that need it.
    package let offsite: Offsite

    /// Prepares access to the services of a sandbox; nothing is sent to them yet.
    ///
    /// - Throws: ``DrillError`` or `BoundaryError` when its safe is incomplete.
    package init(_ sandbox: Sandbox) throws {
        self.sandbox = sandbox
        self.vault = try Vault(in: sandbox)
        self.app = try CanaryApp(in: sandbox)
        self.volume = Volume(in: sandbox)
        self.database = Database(in: sandbox)
        self.offsite = Offsite(in: sandbox)
    }

    /// Waits until everything is whole, which means healthy and fully redundant.
    ///
    /// Every node of Vault is unsealed and votes, every replica of the volume is healed, the database and the
    /// repositories are also kept on another machine, the disks take writes, and the clocks are right. The app works
    /// with all of them, in one place, and its leases are clean. If the off-site box is in use, it has a copy of
    /// everything that was begun after this call.
    ///
    /// - Returns: What was seen of each service, and after how long, which shows where the settling time went.
    /// - Throws: ``Unhealthy`` with all that was not whole, `WaitError` for the mirror and the off-site box.
    func becomesWhole(within deadline: Duration) async throws -> [String: String] {
        let asked = Date()
        let whole = Wholeness([
            "vault": { try await vault.becomesWhole(within: deadline).description },
            "volume": { try await volume.becomesWhole(within: deadline) },
            "database": { try await database.becomesWhole(within: deadline) },
            "disks": { try await Disks(in: sandbox).takeWrites(within: deadline) },
            "clocks": { try await Clocks(in: sandbox).areRight(within: deadline) },
            "app": {
                // The app's leases keep changing until it works.
                try await app.becomesHealthy(within: deadline)
                return try await "healthy, leases: "
                    + AppLeases(vault: vault, database: database).becomeClean(within: deadline)
            },
            "place": { try await app.runsInOnePlace(within: deadline) },
        ])
        let began = ContinuousClock.now
        let first = try await whole.seen()
        var seen: [String: String] = [:]
        // Mirroring starts only now, because it would slow the emulated machines down during the checks above.
        seen["repositories"] = try await Repositories(in: sandbox).becomeMirrored(within: deadline)
        if offsite.isInUse {
            seen["offsite"] = try await offsite.getsCopies(
                since: asked, within: max(deadline, Offsite.timeout))
        }
        // Parts that were seen whole too long ago are checked again.
        let passed = began.duration(to: .now).seconds
        let old = first.filter { offsite.isInUse || passed - $0.value.seconds > Self.oneLook }
        let again = try await whole.seen(only: Set(old.keys))
        for (name, part) in first {
            let took = [part, again[name]].compactMap(\.self).map { "\(Int($0.seconds.rounded())) s" }
            seen[name] = "\((again[name] ?? part).words) (\(took.joined(separator: ", then ")))"
        }
        return seen
    }

    /// After how many seconds a part that was seen whole is checked again.
    ///
    /// One round of checks and a mirroring take about 30 s on a quiet host.
    private static let oneLook = 40.0

    /// The stores that the ledger's clients write to, and how often.
    ///
    /// The clients write as often as emulated machines can take beside their own work and a recovery. Outages are
    /// measured to within a second for the database, two for Vault and the app, five for the volume and ten for git.
    ///
    /// At twice that rate, they kept the one processor of pi2 busy all the time on a slow host, a fifth of it with
    /// pushes, and a `psql` took 46 s. An upload costs the three machines more than a second of processor time, and a
    /// write to Vault a third of a second.
    var storePlans: [StorePlan] {
        let app = "https://\(CanaryApp.name):\(CanaryApp.port)"
        return [
            // A busy server must not look like one that is away: a write that takes longer than its client waits is not
            // acknowledged. On the slowest host so far, a write to Vault took up to 2.9 s and a push up to 17 s.
            StorePlan(
                .vault, addresses: vault.nodes.map { "https://\($0.name):8200" }, interval: 2000,
                patience: 5000),
            StorePlan(
                .postgres, addresses: ["\(Database.machine):5432"], interval: 1000, patience: 5000),
            StorePlan(.app, addresses: [app], interval: 2000, patience: 5000),
            // Longer than the volume blocks writes when a machine dies, and longer than the app waits for the volume.
            StorePlan(.volume, addresses: [app], interval: 5000, patience: 20_000),
            StorePlan(
                .git, addresses: ["https://\(Database.machine):8444/git/lab.git"], interval: 10_000,
                patience: 30_000, reading: 90_000),
        ]
    }

    /// The stores that keep working while a machine is away.
    ///
    /// If it is the database's machine, these are only Vault and the volume: the repositories and the app's rows are
    /// there too.
    static func stores(without machine: String) -> Set<StoreKind> {
        machine == Database.machine ? [.vault, .volume] : Set(StoreKind.allCases)
    }

    /// The environment variable that points `vault` to the lab's CA, for commands that run in the namespace.
    static let authority = ["VAULT_CACERT": "/safe/ca.pem"]
}
