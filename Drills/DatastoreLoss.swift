import DrillKit
import DrillTesting
import Testing

/// The cluster's datastore is lost, and with it the API server.
///
/// - Breaks: etcd's log is damaged, or its folder is gone.
/// - The runbook: restores a snapshot, and lets Argo CD bring the cluster back to what Git says.
/// - Fails: when the API stays down, what changed since the snapshot is not as Git has it, an acknowledged write is
///   gone, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct DatastoreLoss {
    @Test("The cluster's datastore is lost", arguments: try DrillCase.of("DatastoreLoss"))
    func theDatastoreIsLost(_ one: DrillCase) async throws { try await drill(one) }
}
