import DrillKit
import DrillTesting
import Testing

/// Every node is Ready, and the app cannot reach its database.
///
/// - Breaks: one machine drops the packets of another, or the cluster's DNS forwards to itself, while clients write.
/// - The runbook: finds out which of the two it is, says so, and undoes it.
/// - Fails: when it does not name the cause, traffic still does not arrive, an acknowledged write is gone, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct BadNetwork {
    @Test("The network half works", arguments: try DrillCase.of("BadNetwork"))
    func theNetworkHalfWorks(_ one: DrillCase) async throws { try await drill(one) }
}
