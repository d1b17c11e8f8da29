import Boundary
import Ledger

/// How far the lab's backups may be behind, and whether they keep to that.
extension Lab {
    /// How many seconds of writes each store may lose when a machine is destroyed, by the settings of its backups.
    ///
    /// PostgreSQL ends a segment of its log 30 s after its first change at the latest (archive_timeout,
    /// templates/postgresql.conf.j2), and shipping it may take 15 s under emulation. The repositories are mirrored 60 s
    /// after the last mirroring began (files/lab-mirror-repositories.timer), which takes 50 s at most
    /// (TimeoutStartSec). Everything else is on three machines and concedes nothing.
    func concessions(losing machine: String) -> [StoreKind: Double] {
        machine == Database.machine ? [.postgres: 45, .app: 45, .git: 110] : [:]
    }

    /// Waits until the backups of these stores are no older than ``concessions(losing:)`` allows.
    ///
    /// A busy host may have delayed one, and the runbook must not be blamed for the greater loss.
    ///
    /// - Throws: `WaitError` if one of them stays behind.
    func backupsKeepUp(of stores: Set<StoreKind>) async throws {
        guard !stores.isEmpty else { return }
        try await eventually("the backups are up to date", within: Offsite.timeout, every: .seconds(1)) {
            // Check all backups in each round: one that was recent enough may be too old once the others have caught up.
            if stores.contains(.git) { try await Repositories(in: sandbox).requireRecentMirror() }
            if stores.contains(.postgres) { try await database.requireRecentArchive() }
            if offsite.isInUse { try offsite.requireRecentCopies() }
        }
    }
}
