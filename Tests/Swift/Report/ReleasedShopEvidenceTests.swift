import Evidence
import Foundation
import Report
import Testing

/// Evidence that the second release wrote for the tutorial's shop still verifies, reports and shows in history.
@Suite struct ReleasedShopEvidenceTests {
    private let fixture: FixtureStore
    private let key: PublicKey
    private let head: ChainHead

    init() throws {
        fixture = try FixtureStore(copying: "released-shop/evidence")
        key = try PublicKey(FixtureStore.folder.appending(path: "released-shop/key.pub").path)
        head = try ChainHead(contentsOf: FixtureStore.folder.appending(path: "released-shop/head.json"))
    }

    private func expectReleasedRuns(followedBy newer: [Verdict.Result]) throws {
        let trail = try EvidenceTrail(verifying: fixture.root, against: head, trusting: [key])
        #expect(trail.problems == [] && trail.notes == [])
        #expect(trail.cases.map(\.verdict.result) == [.passed, .failed, .passed] + newer)
        let released = trail.cases.prefix(3)
        #expect(released.allSatisfy { $0.isTrusted && $0.entry.shelf == .verdicts })
        #expect(released.map(\.verdict.kind) == [nil, nil, .apply])

        let history = try RunHistory(of: fixture.store)
        #expect(history.runs.count == 3 + newer.count)
        let drilled = try #require(history.cases.first { $0.case == "first case" })
        #expect(drilled.entries.map(\.result) == [.passed, .failed])

        let html = try RunReport(runs: released.compactMap(\.run?.id), in: fixture.store).html()
        #expect(html.contains(">1 of 3 cases failed</h1>"))
        #expect(html.contains("Unit redis-cache.service not found"))
        #expect(html.contains("all 58 acknowledged writes are there"))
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
        let ledger = try #require(try fixture.store.verdicts().cases.first).folder.appending(
            path: "ledger.jsonl")
        try fixture.edit(ledger) { $0.replace("acknowledged", with: "refused", maxReplacements: 1) }
        #expect(try !EvidenceTrail(verifying: fixture.root, against: head, trusting: [key]).isSound)
    }
}
