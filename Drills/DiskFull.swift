import DrillKit
import DrillTesting
import Testing

/// There is no room for another write.
///
/// - Breaks: Gitea's archives fill the disk that it shares with PostgreSQL, or etcd reaches its quota, while clients write.
/// - The runbook: finds what is full, and makes room without deleting data.
/// - Fails: when there is still no room, a server stays down, an acknowledged write is gone, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct DiskFull {
    @Test("There is no room left", arguments: try DrillCase.of("DiskFull"))
    func thereIsNoRoomLeft(_ one: DrillCase) async throws { try await drill(one) }
}
