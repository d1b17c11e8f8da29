import DrillKit
import DrillTesting
import Testing

/// A machine is lost for good: one of three is gone with its disk, and a blank one takes its place.
///
/// - Breaks: a machine is destroyed while clients write, and nothing that was on its disk comes back.
/// - The runbook: has a blank machine put in its place, configures it with the plays, and restores from backups what no
///   other machine has. The backups are copies on the operator's side.
/// - Fails: when the new machine does not join, more acknowledged writes are lost than the backups allow, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct NodeLoss {
    @Test("A machine is lost for good", arguments: try DrillCase.of("NodeLoss"))
    func aMachineIsLostForGood(_ one: DrillCase) async throws { try await drill(one) }
}
