import Evidence
import Testing

@testable import Judges

/// Judges recorded changes again, with what a migration or a visit could have done besides.
struct OldRowsTests {
    @Test func `the next step for an empty table says how to add rows`() async throws {
        let found = Ruling.verdict(on: try await ReplayTests.record("apply-empty-table"))
        #expect(found.cause == .noOldData && found.reason.contains("with a step of `provision`"))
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
