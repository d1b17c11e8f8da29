import DrillKit
import DrillTesting
import Testing

/// A fidelity gate: OpenTofu's plan is harmless.
///
/// - Checks: a real `tofu plan` on the sandbox's state; DNS is never applied.
/// - Fails: when a protected resource is deleted or replaced, a record outside the throwaway zone is touched, or that
///   zone no longer works.
@Suite(.skipped(without: FidelityGate.named))
struct Plan {
    @Test("OpenTofu's plan is harmless", arguments: try FidelityGate.named("Plan"))
    func thePlanIsHarmless(_ gate: FidelityGate) async throws { try await check(gate) }
}
