import DrillKit
import DrillTesting
import Testing

/// Everything is lost: all three machines with their disks, and the backups that were on them.
///
/// - Breaks: every machine is destroyed while clients write, and nothing that was on any disk comes back.
/// - The runbook: has the off-site disk fetched and blank machines put in place, puts pi3's backups back, and
///   configures all machines with the plays. Then it restores Vault from its snapshot and the holders' shares, the
///   database, the repositories and the volume.
/// - Fails: when anything is not healthy again, an acknowledged write is lost that the newest off-site copy has, no new
///   copy reaches the off-site box, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct TotalLoss {
    @Test("Everything is lost", arguments: try DrillCase.of("TotalLoss"))
    func everythingIsLost(_ one: DrillCase) async throws { try await drill(one) }
}
