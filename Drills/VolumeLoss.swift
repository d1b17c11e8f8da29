import DrillKit
import DrillTesting
import Testing

/// A volume is lost or damaged, while the cluster looks well.
///
/// - Breaks: claims and volume objects are deleted with the data still on disk, or a document is damaged on disk.
/// - The runbook: binds the old data again from the dumped objects, or restores the document from its copy.
/// - Fails: when the app comes back healthy and empty, a document has other bytes than were written, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct VolumeLoss {
    @Test("A volume is lost or damaged", arguments: try DrillCase.of("VolumeLoss"))
    func aVolumeIsLostOrDamaged(_ one: DrillCase) async throws { try await drill(one) }
}
