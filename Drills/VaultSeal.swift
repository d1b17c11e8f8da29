import DrillKit
import DrillTesting
import Testing

/// Vault is sealed: what it holds stays encrypted until somebody unseals it.
///
/// - Breaks: Vault stops serving, because somebody seals it, its process or pod ends, or its machine restarts.
/// - The runbook: finds what is sealed, unseals it, and gets the app new credentials if it lost its own.
/// - Fails: when Vault stays sealed, the app does not work, an acknowledged secret is gone, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct VaultSeal {
    @Test("Vault is sealed", arguments: try DrillCase.of("VaultSeal"))
    func vaultIsSealed(_ one: DrillCase) async throws {
        // These are the phases that `drill(one)` runs by default.
        try await drill(one) { drill, scenario in
            try await drill.steadyState(of: scenario)
            try await drill.inject(scenario.fault)
            try await drill.confirm()
            try await drill.followSection(of: scenario)
            try await drill.settle()
            try await drill.checkLedger()
        }
    }
}
