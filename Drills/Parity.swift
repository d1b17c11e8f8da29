import DrillKit
import DrillTesting
import Testing

/// A fidelity gate: the lab is as parity.yml declares.
///
/// - Checks: the versions that run, the nodes, the app-of-apps list, and what runs outside the cluster.
/// - Fails: on any difference that `parity.yml` does not declare.
@Suite(.skipped(without: FidelityGate.named))
struct Parity {
    @Test("The lab is as parity.yml declares", arguments: try FidelityGate.named("Parity"))
    func theLabIsAsDeclared(_ gate: FidelityGate) async throws { try await check(gate) }
}
