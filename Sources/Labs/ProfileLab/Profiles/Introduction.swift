import Boundary
import Foundation
import Machines

/// Exchanges SSH keys: the machines get the operator's public key, and the safe gets the machines' host keys.
///
/// The operator's key is not sent over SSH, and the host keys are read from the machines' screens, so that no key is
/// ever trusted on first use.
struct Introduction {
    let sandbox: Sandbox

    func make() async throws {
        let keygen = try await sandbox.namespace.run(
            [
                "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "operator", "-f",
                "/safe/operator_ed25519",
            ],
            deadline: .seconds(20))
        guard keygen.succeeded else {
            throw DrillError("the operator's SSH key could not be made", lastSeen: keygen.lastWords)
        }
        let hosts = try await withThrowingTaskGroup(of: String.self) { group in
            for spec in sandbox.plan.machines {
                let machine = try sandbox.machine(spec.name)
                group.addTask {
                    let line = try await introduce(machine)
                    // A machine shows its host key before its SSH server listens; `start` returns once it does.
                    try await machine.mustRun(
                        ["systemctl", "start", "ssh"], deadline: .seconds(60),
                        failing: "its SSH server does not start")
                    return line
                }
            }
            return try await group.reduce(into: []) { $0.append($1) }
        }
        try KnownHosts(in: sandbox.safe).write(hosts)
    }

    /// Gives a machine the operator's key, reads its host key off its screen, and returns its line of `known_hosts`.
    func introduce(_ machine: any Machine) async throws -> String {
        let key = try SharedPath("\(sandbox.safe)/operator_ed25519.pub").text()
        let script = """
            set -eu
            install -d -m 0700 -o pi -g pi /home/pi/.ssh
            install -m 0600 -o pi -g pi /dev/stdin /home/pi/.ssh/authorized_keys
            """
        try await machine.mustRun(
            ["sh", "-c", script], input: key, deadline: .seconds(60),
            failing: "it did not accept the operator's key")
        let shown = try await eventually(
            "\(machine.name)'s screen shows its host key", within: .seconds(120), every: .guestPace
        ) {
            let screen = await machine.screen
            guard let key = screen.firstMatch(of: #/ssh-ed25519 [A-Za-z0-9+/]{68}(?![A-Za-z0-9+/])/#) else {
                throw NotYet(String(screen.suffix(200)))
            }
            return String(key.0)
        }
        return "\(machine.name),\(machine.spec.address) \(shown)\n"
    }
}
