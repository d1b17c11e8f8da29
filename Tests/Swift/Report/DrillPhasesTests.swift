import Evidence
import Foundation
import Report
import Testing

/// Phases are read from the moments of a journal, and only of a case that came to its end.
@Suite struct DrillPhasesTests {
    /// A journal with these entries, each at its second.
    private func journal(_ entries: [(at: Double, JournalEntry)]) throws -> URL {
        let file = FileManager.default.temporaryDirectory.appending(path: "phases-\(UUID().uuidString).jsonl")
        let journal = try Journal(creating: file, redactor: .none)
        for entry in entries { try journal.record(entry.1) }
        let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
        try zip(lines, entries).map { $0.replacing(#/"at":[0-9.]+/#, with: "\"at\":\($1.at)") + "\n" }
            .joined()
            .write(to: file, atomically: true, encoding: .utf8)
        return file
    }

    private static let injected = JournalEntry.inject(.init(fault: "f", target: "t", detail: "d"))
    private static let confirmed = JournalEntry.confirmed(
        .init(fault: "f", target: "t", vantage: "v", seen: "s"))
    private static let stepped = JournalEntry.stepFinished(
        .init(line: 1, role: .agent, command: "c", stdout: "", stderr: "", exit: 0, seconds: 0))

    /// A fault that strikes again during the recovery; the phases count from its first injection.
    private let untilWhole: [(at: Double, JournalEntry)] = [
        (10, injected), (12, confirmed), (20, stepped), (25, injected), (26, confirmed), (40, stepped),
        (55, .whole(.init(seen: [:], seconds: 0))),
    ]

    @Test func aWholeCaseHasAllPhases() throws {
        let ledger = JournalEntry.ledger(
            .init(store: "vault", acknowledged: 1, refused: 0, unknown: 0, lost: []))
        let file = try journal(
            untilWhole + [(60, ledger), (80, ledger), (90, .verdict(.init(result: .passed, reason: "")))])
        defer { try? FileManager.default.removeItem(at: file) }
        let phases = try #require(try DrillPhases(journal: file))
        #expect(
            [phases.steady, phases.confirm, phases.section, phases.settle, phases.ledger] == [
                10, 2, 28, 15, 5,
            ])
        #expect(phases.afterwards == 30 && phases.total == 90)
    }

    @Test func aCaseThatWasCutOffHasNone() throws {
        let file = try journal(untilWhole)
        defer { try? FileManager.default.removeItem(at: file) }
        #expect(try DrillPhases(journal: file) == nil)
    }
}
