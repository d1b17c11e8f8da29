import DrillKit
import DrillTesting
import Testing

/// A machine is down, and the others go on without it.
///
/// - Breaks: one machine loses its power or its network, or hangs, while clients write.
/// - The runbook: finds out which machine it is, has it brought back, and restores what ran on it.
/// - Fails: when a store that should survive takes no writes meanwhile, the machine stays out of the cluster, an
///   acknowledged write is gone, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct NodeKill {
    @Test("A machine is down", arguments: try DrillCase.of("NodeKill"))
    func aMachineIsDown(_ one: DrillCase) async throws { try await drill(one) }
}
