import DrillKit
import DrillTesting
import Testing

/// Vault is sealed: what it holds stays encrypted until people type their shares.
///
/// - Breaks: one or all nodes of Vault stop serving. Somebody seals the active node with `vault operator seal`, its
///   process is restarted, all three processes are killed, or the app's machine reboots.
/// - The runbook: finds the sealed nodes, has each unsealed with three shares, checks leader and peers, reads a secret
///   back, and gives the app new credentials for Vault if it lost its own.
/// - Fails: when a node stays sealed, a voter is missing, the app does not work, an acknowledged secret is gone, or a
///   step fails.
@Suite(.lab())
struct VaultSeal {
    @Test("Vault is sealed", arguments: Experiment.vaultSeal.asked)
    func vaultIsSealed(_ one: ExperimentCase) async throws {
        try await drill("VaultSeal", case: one.name) { drill in
            try await drill.steadyState(of: one)
            try await drill.inject(one.fault)
            try await drill.confirm()
            try await drill.followSection(of: one)
            try await drill.settle()
            try await drill.checkLedger()
        }
    }
}
