import Foundation
import Testing

@testable import Provisioning

struct BootReadsTests {
    @Test func `a boot depends only on the files that it has read`() async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "boot-\(UUID().uuidString)")
        let safe = folder.appending(path: "safe")
        try FileManager.default.createDirectory(at: safe, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        for name in ["keys", "state"] { try Data("text".utf8).write(to: safe.appending(path: name)) }
        let reads = BootReads(safe: safe.path, list: folder.appending(path: "list").path)

        // Nothing is known before a boot.
        #expect(reads.mayInclude(["state"]) && !reads.mayInclude([]))

        try await reads.record { _ = try Data(contentsOf: safe.appending(path: "keys")) }
        #expect(reads.mayInclude(["keys", "state"]))
        let showsReads = FileManager.default.fileExists(atPath: folder.appending(path: "list").path)
        try #require(
            showsReads || (try String(contentsOfFile: "/proc/mounts", encoding: .utf8)).contains("noatime"))
        #expect(reads.mayInclude(["state", ""]) == !showsReads)
    }
}
