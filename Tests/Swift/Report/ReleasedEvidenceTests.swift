import Evidence
import Foundation
import Report
import Testing

/// Evidence that the released version wrote still verifies, reports and shows in history.
@Suite struct ReleasedEvidenceTests {
    private let fixture: FixtureStore
    private let key: PublicKey
    private let head: ChainHead

    init() throws {
        fixture = try FixtureStore(copying: "released/evidence")
        key = try PublicKey(FixtureStore.folder.appending(path: "released/key.pub").path)
        head = try ChainHead(contentsOf: FixtureStore.folder.appending(path: "released/head.json"))
    }

    private func expectReleasedRuns(followedBy newer: [Verdict.Result]) throws {
        let trail = try EvidenceTrail(verifying: fixture.root, against: head, trusting: [key])
        #expect(trail.problems == [] && trail.notes == [])
        #expect(trail.signers[key] == 6)
        #expect(trail.cases.map(\.verdict.result) == [.passed, .failed, .passed] + newer)
        #expect(trail.cases.prefix(3).allSatisfy { $0.isTrusted && $0.entry.shelf == .verdicts })

        let history = try RunHistory(of: fixture.store)
        #expect(history.runs.count == 2 + newer.count)
        let killed = try #require(history.cases.first { $0.case == "all three processes killed" })
        #expect(killed.entries.map(\.result) == [.failed, .passed])

        let released = trail.cases.prefix(3).map { String($0.entry.folder.prefix { $0 != "/" }) }
        let html = try RunReport(runs: released, in: fixture.store).html()
        #expect(html.contains(">1 of 3 cases failed</h1>"))
        #expect(html.contains("failed to decrypt keys"))
        #expect(!html.contains("cannot be read"))
    }

    @Test func `as it is`() throws {
        try expectReleasedRuns(followedBy: [])
    }

    @Test func `with new entries behind it`() throws {
        let keyFile = fixture.root.appending(path: "key").path
        _ = try SigningKey.create(at: keyFile)
        try fixture.addContainerRun(signedBy: SigningKey(contentsOf: keyFile))
        try expectReleasedRuns(followedBy: [.failed])
    }

    @Test func `an edit of it is still caught`() throws {
        let verdict = try #require(try fixture.store.verdicts().cases.first).folder.appending(
            path: "verdict.json")
        try fixture.edit(verdict) { $0.replace("600", with: "900") }
        #expect(try !EvidenceTrail(verifying: fixture.root, against: head, trusting: [key]).isSound)
    }
}
