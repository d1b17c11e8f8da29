import DrillManifest
import Evidence
import Testing

@testable import Judges

/// The verdict of a fidelity gate whose section is judged as a change.
struct GateSectionTests {
    private func verdict(link: Bool, healthy: Bool, isEnforced: Bool) throws -> Verdict {
        var record = CaseRecord(Verdict(drill: "Canary", case: "c"))
        record.draft.kind = .gate
        record.change = ChangeRecord(schema: isEnforced ? .four : .three, drills: [:], fileCount: 0)
        record.draft.add(.init(name: "link", holds: link, seen: "the new app"))
        record.gateFindings = GateFindings(in: record)
        record.draft.add(.init(name: "healthy", holds: healthy, seen: "the old app"))
        return try #require(GateSection(record)).verdict
    }

    @Test func `harm to another app fails the gate, and under older schemas it warns`() throws {
        #expect(
            try verdict(link: true, healthy: false, isEnforced: true).said == "failed: healthy: the old app")
        let older = try verdict(link: true, healthy: false, isEnforced: false)
        #expect(older.result == .passed && older.checks?.map(\.name) == ["link"])
        #expect(older.warnings == ["With `schema: 4`, the section would fail: healthy: the old app."])
    }

    @Test(arguments: [true, false]) func `its own links decide under each schema`(isEnforced: Bool) throws {
        #expect(
            try verdict(link: false, healthy: true, isEnforced: isEnforced).said
                == "failed: link: the new app")
        let harmless = try verdict(link: true, healthy: true, isEnforced: isEnforced)
        #expect(harmless.result == .passed && harmless.warnings == nil)
    }
}
