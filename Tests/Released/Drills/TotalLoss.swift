import DrillKit
import DrillTesting
import Testing

/// Everything is lost: all three machines with their disks, and the backups that were on them.
///
/// - Breaks: every machine is destroyed while clients write, and nothing that was on any disk comes back.
/// - The runbook: has the off-site disk fetched and blank machines put in place, puts pi3's backups back, and
///   configures all machines with the plays. Then it restores Vault from its snapshot and the holders' shares, the
///   database, the repositories and the volume.
/// - Fails: when anything is not whole again, an acknowledged write is lost that the newest off-site copy has, no new
///   copy reaches the off-site box, or a step fails.
@Suite(.lab())
struct TotalLoss {
    @Test("Everything is lost", arguments: Experiment.totalLoss.asked)
    func everythingIsLost(_ one: ExperimentCase) async throws {
        try await drill("TotalLoss", case: one.name) { drill in
            try await drill.steadyState(of: one)
            try await drill.inject(one.fault)
            try await drill.confirm()
            try await drill.followSection(of: one)
            try await drill.settle()
            try await drill.checkLedger()
        }
    }
}
