import Machines

@testable import DrillKit
@testable import ProfileLab

/// Vault's process on one machine hangs: it holds its connections and answers none.
struct VaultHang: Fault {
    let kind = "vault hangs"
    let vantage = Vault.vantage
    let target: String

    init(on machine: String) { target = machine }

    /// Suspends the process through the machine's agent; nothing resumes it until it is killed.
    func inject(into lab: Lab) async throws {
        try await lab.sandbox.machine(target).mustRun(
            ["systemctl", "kill", "--signal=STOP", "openbao.service"], failing: "Vault could not be stopped")
    }

    /// Checks that the node is silent and that another one leads.
    func confirm(in lab: Lab) async throws -> String {
        try await lab.vault.shows("\(target) is silent and another node leads") {
            $0.lacks(target)
        }
    }
}
