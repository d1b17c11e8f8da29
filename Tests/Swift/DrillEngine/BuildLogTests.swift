import Foundation
import Machines
import Testing

@testable import DrillEngine

@Suite struct BuildLogTests {
    @Test func keepsTheLastReportOfAStepButNotWhatItWaitsFor() throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "log-\(UUID().uuidString)").path
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        let log = try BuildLog(in: Cache.standard(environment: ["DRILL_CACHE": folder]))
        for line in ["heal …", "heal … 15 s so far; app: refused", "heal … 30 s so far; app: token hvs.12"] {
            log.add(line)
        }
        #expect(log.text == "heal …\nheal … 30 s so far\n")
    }
}
