import Machines

/// Vault's processes on all machines are killed at once; systemd starts them again, sealed.
struct VaultKill: Fault {
    let kind = "vault killed"
    let vantage = Vault.vantage
    private let machines = ["pi1", "pi2", "pi3"]

    var target: String { machines.joined(separator: ", ") }

    /// Kills the processes through the machines' agents, all at the same time.
    func inject(into lab: Lab) async throws {
        try await lab.sandbox.everyMachine(machines) {
            try await $0.mustRun(
                ["systemctl", "kill", "--signal=KILL", "openbao.service"],
                failing: "Vault could not be killed")
        }
    }

    /// Confirms that every node answers sealed.
    func confirm(in lab: Lab) async throws -> String {
        try await lab.vault.becomesSealed(on: machines)
    }
}
