import DrillManifest
import Evidence
import Foundation
import Testing

@testable import Judges

/// What the table says about the outage of a change in a lab without a store.
struct MeasuredOutageTests {
    private func outage(pages: Set<String>, down: [String: ClosedRange<Double>]? = nil) throws -> String? {
        var record = CaseRecord(Verdict(drill: "Apply", case: "c"))
        record.draft.kind = .apply
        record.draft.hasNoStore = true
        record.draft.add(.init(name: "applied", holds: true, seen: ""))
        record.draft.probeFailedSeconds = ["applications": 19.7]
        record.ledger.readings = [try .init(.recovered, at: 30, of: Data())]
        record.change = ChangeRecord(schema: .four, drills: [:], fileCount: 1)
        record.change?.clientProbes = pages
        record.change?.outages = down
        return Ruling.verdict(on: record).longestOutage
    }

    @Test func `it is none only if a page or a port was watched`() throws {
        #expect(try outage(pages: []) == "not measured")
        #expect(try outage(pages: ["site"]) == "none")
        #expect(try outage(pages: ["site"], down: ["site": 2...6.5]) == "site 4.5 s")
    }
}
