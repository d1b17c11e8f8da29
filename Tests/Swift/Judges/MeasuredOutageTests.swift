import DrillManifest
import Evidence
import Foundation
import Testing

@testable import Judges

/// What the table says about the outage of a change in a lab without a store.
struct MeasuredOutageTests {
    private func outage(pages: Set<String>, down: [String: ClosedRange<Double>]? = nil) throws -> String? {
        try Ruling.verdict(on: record(pages: pages, down: down)).longestOutage
    }

    private func record(pages: Set<String>, down: [String: ClosedRange<Double>]?) throws -> CaseRecord {
        var record = CaseRecord(Verdict(drill: "Apply", case: "c"))
        record.draft.kind = .apply
        record.draft.hasNoStore = true
        record.draft.add(.init(name: "applied", holds: true, seen: ""))
        record.draft.probeFailedSeconds = ["applications": 19.7]
        record.ledger.readings = [try .init(.recovered, at: 30, of: Data())]
        record.change = ChangeRecord(drills: [:], fileCount: 1)
        record.change?.clientProbes = pages
        record.change?.outages = down
        record.ledger.allowedOutage = 30
        return record
    }

    @Test func `it is none only if a page or a port was watched`() throws {
        #expect(try outage(pages: []) == "not measured")
        #expect(try outage(pages: ["site"]) == "none")
        #expect(try outage(pages: ["site"], down: ["site": 2...6.5]) == "site 4.5 s")
    }

    @Test(arguments: [(38.0, Verdict.Result.passed), (9, .failed)])
    func `a change may take 30 s longer than a plain restart`(restart: Double, result: Verdict.Result) throws
    {
        var record = try record(pages: ["site"], down: ["site": 0...40])
        #expect(record.mayBeExcusedByRestart(Ruling.verdict(on: record)))
        record.change?.plainRestartSeconds = ["site": restart]
        let verdict = Ruling.verdict(on: record)
        #expect(verdict.result == result)
        #expect(verdict.cause == (result == .failed ? .outage : nil))
    }

    @Test func `the long outage of a store skips no check until a plain restart has been tried`() async throws
    {
        var record = try await ReplayTests.record("household-postgres")
        // This makes its outage 30 s longer.
        record.ledger.pauses["meters"] = -30
        record.host = HostRecord()
        #expect(Ruling.verdict(on: record).cause == .outage)
        #expect(!Ruling.hasFailedEarly(record))
        record.change?.plainRestartSeconds = ["meters": 1]
        #expect(Ruling.hasFailedEarly(record))
        record.change?.plainRestartSeconds = ["meters": 15]
        #expect(Ruling.verdict(on: record).result == .passed)
    }

    @Test func `no restart is tried for a short outage, or for a limit that the user has set`() throws {
        let short = try record(pages: ["site"], down: ["site": 0...29])
        #expect(!short.mayBeExcusedByRestart(Ruling.verdict(on: short)))
        var strict = try record(pages: ["site"], down: ["site": 0...40])
        strict.ledger.allowedOutage = 10
        #expect(!strict.mayBeExcusedByRestart(Ruling.verdict(on: strict)))
    }
}
