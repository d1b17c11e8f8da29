import DrillKit
import DrillTesting
import Testing

/// A fidelity gate: the plays change nothing in the converged lab.
///
/// - Checks: `ansible-playbook --check --diff`, and a second real run, since check mode skips commands.
/// - Fails: when a task changes something, which it names with its diff.
@Suite(.skipped(without: FidelityGate.named))
struct Idempotence {
    @Test("The plays change nothing in the converged lab", arguments: try FidelityGate.named("Idempotence"))
    func thePlaysChangeNothing(_ gate: FidelityGate) async throws { try await check(gate) }
}
