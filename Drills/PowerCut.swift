import DrillKit
import DrillTesting
import Testing

/// The power was cut: all machines go down while clients write.
///
/// - Breaks: every machine loses its power. On VMs, unflushed writes are lost with it, and clocks may be far behind.
/// - The runbook: has the machines switched on, and brings back storage, Vault, secrets and the app, in this order.
/// - Fails: when any of these does not come back, an acknowledged write is gone, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct PowerCut {
    @Test("The power was cut", arguments: try DrillCase.of("PowerCut"))
    func thePowerWasCut(_ one: DrillCase) async throws { try await drill(one) }
}
