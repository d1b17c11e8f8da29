import Evidence
import Testing

@testable import Judges

/// The verdict of a fidelity gate or an applied change.
struct ListCheckTests {
    private let ok = "acknowledged"

    private func gate(_ holds: [Bool], after ending: Objection? = nil) -> String {
        var record = CaseRecord(Verdict(drill: "Canary", case: "c"))
        (record.draft.kind, record.ending) = (.gate, ending)
        record.draft.checks = holds.enumerated().map {
            .init(name: "link \($0)", holds: $1, seen: "seen\nits diff")
        }
        return Ruling.verdict(on: record).said
    }

    /// The result of a change at second 2, with the checks that do not hold.
    private func change(
        _ answers: [(second: Int, event: String)], found: [Int]?, isEmulating: Bool = false, pause: Double = 0
    ) throws -> String {
        var record = CaseRecord(Verdict(drill: "Apply", case: "c"))
        (record.draft.kind, record.injected, record.host.isEmulating) = (.apply, 2, isEmulating)
        (record.ledger.allowedOutage, record.ledger.pauses) = (30, ["app": pause])
        try record.read(answers, found: found)
        let verdict = Ruling.verdict(on: record)
        return ([verdict.result.rawValue] + (verdict.checks ?? []).filter { !$0.holds }.map(\.name)).joined(
            separator: " ")
    }

    @Test func `passes only if something was checked, all of it holds, and it came to its end`() {
        #expect(gate([true, true]) == "passed: all 2 checks hold")
        #expect(gate([true, false]) == "failed: link 1: seen")
        #expect(gate([]) == "unproven: nothing was checked")
        #expect(gate([true], after: .unproven(.check, "no answer")) == "unproven: no answer")
        #expect(gate([false], after: .unproven(.cutOff, "cut off")) == "unproven: cut off")
        #expect(gate([false], after: .unproven(.check, "no answer")) == "failed: no answer; link 0: seen")
        #expect(gate([false], after: .failed(.section, "R.md:3")) == "failed: R.md:3; link 0: seen")
    }

    @Test func `a long outage fails a change, but on emulated machines it proves nothing`() throws {
        let late = [(1, ok), (40, ok)]
        #expect(try change(late, found: [1, 2]) == "failed outage")
        #expect(try change(late, found: [1, 2], isEmulating: true) == "unproven outage")
        #expect(try change(late, found: [2], isEmulating: true) == "failed ledger outage")
        #expect(try change([(1, ok), (40, "refused")], found: [1], isEmulating: true) == "failed outage")
        #expect(try change(late, found: [1, 2], pause: 27) == "passed", "a client's own pause is no outage")
    }

    @Test func `an applied change is judged by its longest outage and by its ledger`() throws {
        #expect(try change([(1, ok), (25, ok), (50, "refused"), (54, ok)], found: [1, 2, 4]) == "passed")
        #expect(try change([(1, ok), (3, "refused"), (40, ok)], found: [1, 3]) == "failed outage")
        #expect(try change([(1, ok), (3, ok), (4, "refused")], found: [1, 2]) == "failed outage")
        #expect(try change([(1, ok), (3, ok)], found: [2]) == "failed ledger")
        #expect(try change([(1, ok), (3, ok)], found: nil) == "unproven ledger")
    }
}
