import Ledger
import Machines

/// Vault's process on one machine is restarted, as an update or a reboot does: it comes back sealed.
struct VaultRestart: Fault {
    let kind = "vault restart"
    let vantage = Vault.vantage
    let target: String
    /// Two nodes are a majority: they elect another leader.
    let bystanders: Set<StoreKind> = [.vault]

    init(on machine: String) { target = machine }

    /// Requests the restart through the machine's agent, and does not wait for it.
    ///
    /// An active node that hands over its lead may take a while to stop. ``confirm(in:)`` checks whether it did.
    func inject(into lab: Lab) async throws {
        try await lab.sandbox.machine(target).mustRun(
            ["systemctl", "--no-block", "restart", "openbao.service"],
            failing: "openbao.service did not restart")
    }

    /// Confirms that the node answers sealed.
    func confirm(in lab: Lab) async throws -> String {
        try await lab.vault.becomesSealed(on: [target])
    }
}
