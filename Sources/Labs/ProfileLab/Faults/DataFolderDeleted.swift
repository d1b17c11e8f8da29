import Boundary
import Foundation
import Ledger
import Machines

/// Somebody deletes the database's folder under the running server.
///
/// The server goes on with the files that it has open, and acknowledges writes that are already lost. Within a minute
/// it ends, because it needs a file that is gone or finds its lock file missing.
struct DataFolderDeleted: Fault {
    let kind = "the database's folder deleted under the running server"
    let target = Database.machine
    let vantage = "a client on another machine, and systemd's word on the server"

    /// The loss that the archive allows; the repositories, which are on the same machine, may lose nothing.
    ///
    /// Writes after the fault may be lost too, up to its confirmation: until then the server may acknowledge them.
    func concessions(in lab: Lab) -> [StoreKind: Double] {
        lab.concessions(losing: target).filter { $0.key != .git }
    }

    /// Makes the app take a new lease, so that Vault knows a database role that no backup has.
    func prepare(_ lab: Lab) async throws {
        try await AppLeases(vault: lab.vault, database: lab.database).renew(within: .seconds(240))
        // Renewing may take minutes on a busy host, and the archive may have fallen behind meanwhile.
        try await lab.backupsKeepUp(of: Set(concessions(in: lab).keys))
    }

    /// Deletes everything in the folder.
    ///
    /// `rm` may fail to remove a subfolder in which the server has just made a new file, which does not matter.
    func inject(into lab: Lab) async throws {
        try await lab.sandbox.machine(target).mustRun(
            ["sh", "-c", "rm -rf \(Database.folder)/* || true"],
            failing: "the folder could not be deleted")
    }

    /// Confirms that no client gets in any more, and waits until the server has ended.
    ///
    /// Until then it may still acknowledge writes.
    func confirm(in lab: Lab) async throws -> String {
        let refused = try await eventually("no client can connect", within: .seconds(300), every: .guestPace)
        {
            let said = try await lab.database.client("SELECT count(*) FROM ledger", in: "erp")
            guard said.exit != 0 else { throw NotYet("it counted \(said.stdout)") }
            return said.stderr.split(whereSeparator: \.isNewline).joined(separator: " ")
        }
        let machine = try lab.sandbox.machine(target)
        let ended = try await eventually("the server has ended", within: .seconds(120), every: .seconds(1)) {
            let state = try await machine.run("systemctl", "is-active", "postgresql")
            guard state.exit != 0 else { throw NotYet(state.stdout) }
            return state.stdout.trimmingCharacters(in: .whitespacesAndNewlines)
        }
        return "\(refused); the server is \(ended)"
    }
}
