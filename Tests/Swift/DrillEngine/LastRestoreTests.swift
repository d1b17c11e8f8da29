import Evidence
import Foundation
import Testing

@testable import DrillEngine

struct LastRestoreTests {
    @Test func `a dump is compared with the last restore of its case that has passed`() throws {
        let store = EvidenceStore(root: FileManager.default.temporaryDirectory.appending(path: "\(UUID())"))
        defer { try? FileManager.default.removeItem(at: store.root) }
        var verdict = Verdict(drill: "RealBackup", case: "shop")
        verdict.sandbox = .init(provider: "none", accelerator: "none", profile: "lab")
        #expect(store.lastCounts(of: verdict).isEmpty)
        let restores: [(name: String, result: Verdict.Result, rows: Int)] = [
            ("shop", .passed, 900), ("shop", .passed, 1000), ("shop", .failed, 400), ("wiki", .passed, 7),
        ]
        for (day, restore) in restores.enumerated() {
            var record = RunRecord()
            record.started = Timestamp(Date(timeIntervalSince1970: Double(day) * 86_400))
            var ended = verdict
            ended.case = restore.name
            let evidence = try store.openRun(record, signedBy: nil).beginCase(ended, redactor: .none)
            ended.backups = [.init(name: "dump", file: "dump", ageSeconds: 1, bytes: 1, sha256: "")]
            ended.backups?[0].counts = ["db: database shop": restore.rows]
            (ended.result, ended.reason) = (restore.result, "for the test")
            try evidence.finish(ended)
        }
        #expect(store.lastCounts(of: verdict) == ["db: database shop": 1000])
    }
}
