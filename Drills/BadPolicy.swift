import DrillKit
import DrillTesting
import Testing

/// A Vault policy locks the app out, which shows only when it needs its next lease.
///
/// - Breaks: OpenTofu applies the app's policy with a typo in a path. The app's lease still runs, or has ended.
/// - The runbook: plans and applies the last configuration that worked, and restarts the app if its lease is gone.
/// - Fails: when the app gets no new lease, an acknowledged write is gone, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct BadPolicy {
    @Test("Vault refuses the app", arguments: try DrillCase.of("BadPolicy"))
    func vaultRefusesTheApp(_ one: DrillCase) async throws { try await drill(one) }
}
