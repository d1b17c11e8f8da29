import Ledger
import Machines

/// A machine reboots by itself, as after an update.
///
/// Its services start again, but what was only in memory is gone: the key to its Vault, and the app's credentials for
/// Vault.
struct NodeReboot: Fault {
    let kind = "machine rebooted"
    let vantage = Vault.vantage + ", and the app's own word"
    let target: String
    /// The other two nodes are a majority: they elect another leader.
    let bystanders: Set<StoreKind> = [.vault]

    init(_ machine: String) { target = machine }

    /// Has the machine's agent schedule an orderly reboot a second later, so that it can still report the result.
    func inject(into lab: Lab) async throws {
        try await lab.sandbox.machine(target).mustRun(
            ["sh", "-c", "(sleep 1; exec systemctl --no-block reboot) >/dev/null 2>&1 &"],
            failing: "it did not reboot")
    }

    /// Confirms that its Vault answers sealed, and that the app lacks its database.
    func confirm(in lab: Lab) async throws -> String {
        let sealed = try await lab.vault.shows("\(target) answers sealed", within: .seconds(360)) {
            $0.sealed.contains(target)
        }
        let words = try await lab.app.misses("database", within: .seconds(180))
        return "\(sealed); the app's database: \(words)"
    }
}
