import DrillKit
import DrillTesting
import Testing

/// A file of the volume is damaged: a disk returns other bytes than were written to it, without an error.
///
/// - Breaks: bytes are flipped in one copy of a file, once after it was signed for bitrot detection and once before; a
///   copy is truncated; one machine's folder is gone; or two copies of three have the same wrong bytes and outvote the
///   right one.
/// - The runbook: compares all copies by digest and signature, sets the wrong ones aside, heals them from the good ones
///   and compares again.
/// - Fails: when any two replicas still differ, the wrong bytes won, an acknowledged write is gone, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct StorageCorruption {
    @Test("A file of the volume is damaged", arguments: try DrillCase.of("StorageCorruption"))
    func aFileOfTheVolumeIsDamaged(_ one: DrillCase) async throws { try await drill(one) }
}
