import DrillKit
import DrillTesting
import Testing

/// Argo CD does what it was told, and that breaks the apps.
///
/// - Breaks: a commit renders and breaks the app, a renamed claim is pruned, or the root Application is deleted.
/// - The runbook: reverts the push or makes the root Application again, and binds the old data again.
/// - Fails: when the app stays broken or comes back empty, a document from in between is gone, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct BadCommit {
    @Test("Argo CD has broken an app", arguments: try DrillCase.of("BadCommit"))
    func argoCDHasBrokenAnApp(_ one: DrillCase) async throws { try await drill(one) }
}
