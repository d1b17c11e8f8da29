import Evidence
import Testing

@testable import Judges
@testable import Surveys

/// Judges recorded changes again, with what a migration or a visit could have done besides.
struct OldRowsTests {
    @Test func `a column that new code must fill is unproven until a row has arrived in its table`()
        async throws
    {
        var record = try await ReplayTests.record("apply-ok-empty-table")
        let reading = try #require(record.survey?.readings.first)
        var after = reading.after
        let index = try #require(after.items.firstIndex { $0.kind == .table && $0.name == "customers" })
        after.items[index].requiredColumns?.append("phone")
        record.survey?.readings[0] = .init(after, length: reading.length, wait: reading.wait)
        record.change?.images = []

        let found = Ruling.verdict(on: record)
        #expect(found.result == .unproven && found.reason.contains("no row has arrived in its table"))
        record.visit = VisitRecord()
        record.visit?.grownTables = ["office: table invoices in database books"]
        #expect(Ruling.verdict(on: record).result == .unproven)
        record.visit?.grownTables = [after.items[index].id]
        #expect(Ruling.verdict(on: record).result == .passed)
    }

    @Test func `the next step for an empty table says how to add rows`() async throws {
        let found = Ruling.verdict(on: try await ReplayTests.record("apply-empty-table"))
        #expect(found.cause == .noOldData && found.reason.contains("with a step of `provision`"))
        #expect(!found.reason.contains("locks"))
    }

    @Test func `a failed case does not list a session that the base may end too`() async throws {
        var record = try await ReplayTests.record("pings-other-secret-key")
        record.visit?.sessionsAfterRestart = nil
        func listsSession(_ verdict: Verdict) -> Bool {
            verdict.change?.effects.contains { $0.detail.contains("no longer works after") } == true
        }
        #expect(listsSession(Ruling.verdict(on: record)))

        record.change?.refusedAfter = ["office": "Permission denied"]
        let failed = Ruling.verdict(on: record)
        #expect(failed.result == .failed && !listsSession(failed))
        #expect(failed.checks?.first { $0.name == "visit" }?.holds == true)
    }
}
