import DrillKit
import DrillTesting
import Testing

/// A machine is lost for good: one of three is gone with its disk, and a blank one takes its place.
///
/// - Breaks: a machine is destroyed while clients write, and nothing that was on its disk comes back.
/// - The runbook: has a blank machine put in its place, removes the lost one from Vault's cluster, configures the new
///   one with the plays, joins it to raft and the volume, and restores database and repositories from their backups if
///   they were lost.
/// - Fails: when the new machine does not join, a voter or a replica is missing, more acknowledged writes are lost than
///   the backups of pi2 allow, the off-site box gets no copies from a new pi3, or a step fails.
@Suite(.lab())
struct NodeLoss {
    @Test("A machine is lost for good", arguments: Experiment.nodeLoss.asked)
    func aMachineIsLostForGood(_ one: ExperimentCase) async throws {
        try await drill("NodeLoss", case: one.name) { drill in
            try await drill.steadyState(of: one)
            try await drill.inject(one.fault)
            try await drill.confirm()
            try await drill.followSection(of: one)
            try await drill.settle()
            try await drill.checkLedger()
        }
    }
}
