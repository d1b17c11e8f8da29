import Boundary
import Foundation
import Machines

/// Vault's data is damaged on some machines, so that its server does not start there.
///
/// A power cut can do this to a worn disk.
struct VaultDataDamaged: Fault {
    let kind = "vault's data damaged"
    let vantage = Vault.vantage + ", and systemd's count of its restarts"
    private let machines: [String]

    var target: String { machines.joined(separator: ", ") }

    init(on machines: [String]) { self.machines = machines }

    /// Overwrites the first pages of both of Vault's files, which say where all others are, and kills the server.
    ///
    /// The server is frozen meanwhile, or it would write these pages again.
    func inject(into lab: Lab) async throws {
        let script = """
            systemctl kill --signal=STOP openbao
            for file in vault.db raft/raft.db; do
              dd if=/dev/urandom of="/var/lib/openbao/$file" bs=4096 count=2 conv=notrunc,fsync status=none
            done
            systemctl kill --signal=KILL openbao
            """
        try await lab.sandbox.everyMachine(machines) {
            try await $0.mustRun(["sh", "-ec", script], failing: "Vault's files could not be damaged")
        }
    }

    /// Confirms that these nodes do not answer, although systemd has started each of them twice since.
    func confirm(in lab: Lab) async throws -> String {
        for name in machines {
            let machine = try lab.sandbox.machine(name)
            try await eventually(
                "\(name)'s Vault was started twice", within: .seconds(120), every: .guestPace
            ) {
                let said = try await machine.run(
                    "systemctl", "show", "--property=NRestarts", "--value", "openbao")
                let restarts = said.stdout.trimmingCharacters(in: .whitespacesAndNewlines)
                guard let count = Int(restarts), count >= 2 else { throw NotYet("restarts: \(restarts)") }
            }
        }
        return try await lab.vault.shows("\(target) answer nobody") { survey in
            machines.allSatisfy { survey.silent.contains($0) }
        }
    }
}
