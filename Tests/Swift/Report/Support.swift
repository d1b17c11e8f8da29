import Evidence
import Foundation
import Testing

@testable import Report

/// A copy of the fixture's evidence that a test may damage; it is removed when the suite that holds it is released.
final class FixtureStore: Sendable {
    static let run = "20261125T153030Z-2348"
    static let folder = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures")

    let root = FileManager.default.temporaryDirectory.appending(path: "report-\(UUID().uuidString)")
    var store: EvidenceStore { EvidenceStore(root: root) }
    var passed: URL { root.appending(path: "\(Self.run)/VaultSeal/operator-seal-on-the-active-node") }
    var failed: URL { root.appending(path: "\(Self.run)/VaultSeal/all-three-processes-killed") }

    init(copying path: String = "evidence") throws {
        try FileManager.default.copyItem(at: Self.folder.appending(path: path), to: root)
    }

    deinit { try? FileManager.default.removeItem(at: root) }

    func html() throws -> String { try RunReport(runs: [Self.run], in: store).html() }

    func evidence(of folder: URL) throws -> CaseEvidence {
        let run = try RunEvidence(Self.run, in: store)
        return try #require(run.cases.first { $0.folder.lastPathComponent == folder.lastPathComponent })
    }

    /// Adds a run on containers, with a failed case that has a note and a case that was not run.
    @discardableResult
    func addContainerRun(signedBy key: SigningKey? = nil) throws -> EvidenceRun {
        var record = RunRecord()
        (record.profile, record.provider, record.shelf) = ("cluster", "containers", .verdicts)
        record.providerLimits = ["A killed machine loses no unflushed write."]
        let run = try store.openRun(record, signedBy: key)
        var verdict = Verdict(drill: "DatabaseDrop", case: "one table dropped")
        verdict.sandbox = .init(of: record)
        let one = try run.beginCase(verdict, redactor: .none)
        (verdict.result, verdict.reason) = (.failed, "the table is still gone")
        verdict.notes = ["At prod's daily dump that is up to a day of writes."]
        try one.finish(verdict)
        try run.skip(
            SkippedCase(
                drill: "PowerCut", case: "clocks long past", missingCapabilities: ["clock"],
                command: "make drill PROVIDER=qemu"))
        return run
    }

    /// Changes a file's text.
    func edit(_ file: URL, _ change: (inout String) -> Void) throws {
        var text = try String(contentsOf: file, encoding: .utf8)
        change(&text)
        try text.write(to: file, atomically: true, encoding: .utf8)
    }
}
