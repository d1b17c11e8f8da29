import DrillKit
import DrillTesting
import Testing

/// A repository is damaged, as after a power cut in the middle of a push.
///
/// - Breaks: a branch's ref is zeroed, and the newest object emptied.
/// - The runbook: finds the newest commit that is intact, puts the branch there, and says what is lost.
/// - Fails: when an acknowledged push is gone and not reported, Argo CD does not sync again, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct GitDamage {
    @Test("A repository is damaged", arguments: try DrillCase.of("GitDamage"))
    func aRepositoryIsDamaged(_ one: DrillCase) async throws { try await drill(one) }
}
