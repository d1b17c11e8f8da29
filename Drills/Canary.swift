import DrillKit
import DrillTesting
import Testing

/// A fidelity gate: a new web app is delivered by its runbook.
///
/// - Checks: the new-web-app runbook, followed for an app named `canary`, and then each link of its chain of names.
/// - Fails: when a step fails, a link does not hold, or the section harms the rest of the lab.
@Suite(.skipped(without: FidelityGate.named))
struct Canary {
    @Test("A new web app is delivered by its runbook", arguments: try FidelityGate.named("Canary"))
    func aNewAppIsDelivered(_ gate: FidelityGate) async throws { try await check(gate) }
}
