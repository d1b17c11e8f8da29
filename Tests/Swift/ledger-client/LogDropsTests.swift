import Boundary
import Foundation
import Testing

/// How `lab-drops`, a tool of the runbook's, finds dropped tables and databases in a server's write-ahead log.
@Suite(
    .enabled(
        if: FileManager.default.isExecutableFile(atPath: "/usr/lib/postgresql/15/bin/pg_waldump"),
        "on purpose: the lab has PostgreSQL 15, which only Debian 12 offers"))
struct LogDropsTests {
    /// Runs the tool on a folder of the log, as the runbook does.
    private func drops(in folder: String) async throws -> (times: [Substring], status: Int32) {
        let tool = URL(filePath: #filePath).deletingLastPathComponent().appending(
            path: "../../../Fixtures/lab/plays/files/lab-drops")
        let ended = try await HostCommand.run(["sh", tool.path, folder], deadline: .seconds(120))
        return (ended.text.split(separator: "\n"), ended.exit)
    }

    @Test func aDropIsFoundOnBothSidesOfAMissingSegment() async throws {
        let server = PostgresClientTests()
        try await server.withServer { stores, _ in
            let log = stores.folder + "/data/pg_wal"
            for table in ["before", "between", "after"] {
                try server.say("CREATE TABLE \(table) ()", to: stores)
                try server.say("DROP TABLE \(table)", to: stores)
                try server.say("SELECT pg_switch_wal()", to: stores)
            }
            let whole = try await drops(in: log)
            #expect(whole.times.count == 3 && whole.status == 0, "\(whole)")

            let archive = stores.folder + "/archive"
            try FileManager.default.createDirectory(atPath: archive, withIntermediateDirectories: false)
            let segments = try FileManager.default.contentsOfDirectory(atPath: log)
                .filter { $0.count == 24 }.sorted()
            for segment in segments where segment != segments[1] {
                try FileManager.default.copyItem(atPath: "\(log)/\(segment)", toPath: "\(archive)/\(segment)")
            }
            let gap = try await drops(in: archive)
            #expect(gap.times == [whole.times[0], whole.times[2]], "\(gap)")
        }
    }

    @Test func aFolderWithoutALogIsAnError() async throws {
        let empty = FileManager.default.temporaryDirectory.appending(path: "log-\(UUID())").path
        try FileManager.default.createDirectory(atPath: empty, withIntermediateDirectories: false)
        defer { try? FileManager.default.removeItem(atPath: empty) }
        let said = try await drops(in: empty)
        #expect(said.times.isEmpty && said.status == 1)
    }
}
