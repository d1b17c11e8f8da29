import DrillKit
import DrillTesting
import Testing

/// A disk is full, read-only, slow or stuck, and its machine runs on.
///
/// - Breaks: a log fills the disk of pi2, which has the database; pi1's root becomes read-only, after an error or by an
///   emergency remount; pi2's disk slows down to 16 KiB/s; pi3's disk stops answering; Vault's data is damaged on two
///   disks.
/// - The runbook: has each machine write a mebibyte to find the bad disk. It makes room, reboots, or has the machine
///   switched off and on, then brings back what failed meanwhile, in the same order as after a power cut. Vault's
///   node on a disk that was read-only joins again.
/// - Fails: when the lab is not healthy again, redundancy included, an acknowledged write is gone, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct DiskTrouble {
    @Test("A disk is full, read-only, slow or stuck", arguments: try DrillCase.of("DiskTrouble"))
    func aDiskIsInProblem(_ one: DrillCase) async throws { try await drill(one) }
}
