import Evidence
import Testing

@testable import Judges

/// The verdict of a fidelity gate whose section is judged as a change.
struct GateSectionTests {
    private func verdict(link: Bool, healthy: Bool) -> Verdict {
        var record = CaseRecord(Verdict(drill: "Canary", case: "c"))
        record.draft.kind = .gate
        record.change = ChangeRecord(drills: [:], fileCount: 0)
        record.draft.add(.init(name: "link", holds: link, seen: "the new app"))
        record.draft.add(.init(name: "healthy", holds: healthy, seen: "the old app"))
        return Ruling.verdict(on: record)
    }

    @Test func `harm to another app fails the gate`() {
        #expect(verdict(link: true, healthy: false).said == "failed: healthy: the old app")
    }

    @Test func `its own links decide too`() {
        #expect(verdict(link: false, healthy: true).said == "failed: link: the new app")
        let harmless = verdict(link: true, healthy: true)
        #expect(harmless.result == .passed && harmless.warnings == nil)
    }
}
