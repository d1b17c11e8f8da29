package import Machines
import Operator

/// The manual actions that a person can take at the machines, such as switching one on.
package struct HumanHands: Sendable {
    private let sandbox: Sandbox

    var steps: ManualSteps {
        ManualSteps(in: sandbox) { [sandbox] machine in
            let line = try await Introduction(sandbox: sandbox).introduce(machine)
            try OperatorSafe(sandbox).knownHosts.learn(line, of: machine.name)
        }
    }

    /// Creates the actions for the machines of a sandbox.
    package init(sandbox: Sandbox) { self.sandbox = sandbox }

    @Sendable func run(_ action: ManualAction) async throws -> ManualActionReport {
        if let report = try await steps.perform(action) { return report }
        let disk = OffsiteDisk(sandbox)
        return switch action {
        case .fetchDisk: try atTheBox("fetched the off-site disk", disk.fetch)
        case .takeDiskBack: try atTheBox("took the off-site disk back", disk.takeBack)
        default: try atTheBox("told the off-site box the host keys", disk.tellBox)
        }
    }

    /// Switches a machine on, and waits until it has booted.
    @Sendable package func switchOn(_ machine: String) async throws {
        try await steps.switchOn(machine)
    }

    /// Puts a machine's network cable back.
    @Sendable package func plugIn(_ machine: String) async throws {
        try await sandbox.machine(machine).plugIn()
    }

    /// Replaces a machine with a blank one, gives it the operator's key, and notes the host key from its screen in the
    /// operator's safe.
    @Sendable package func replace(_ machine: String) async throws {
        try await steps.replace(machine)
    }

    private func atTheBox(_ deed: String, _ act: () throws -> Void) throws -> ManualActionReport {
        try act()
        return ManualActionReport(saw: "the off-site box", did: deed)
    }
}
