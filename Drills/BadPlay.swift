import DrillKit
import DrillTesting
import Testing

/// A play writes a bad configuration and restarts every kubelet.
///
/// - Breaks: the play succeeds, no kubelet starts again, and no pod counts as ready.
/// - The runbook: runs the last play that worked, waits for the nodes, and unseals Vault if its pod was evicted.
/// - Fails: when a node or a pod stays down, an acknowledged write is gone, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct BadPlay {
    @Test("A play broke the nodes", arguments: try DrillCase.of("BadPlay"))
    func aPlayBrokeTheNodes(_ one: DrillCase) async throws { try await drill(one) }
}
