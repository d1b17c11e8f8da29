import Evidence
import Foundation
import Testing

/// `drillctl history` over three runs of one case, which failed in the second.
@Suite struct HistoryCommandTests {
    private let program: Program
    private let runs: [String]

    init() throws {
        program = try Program()
        let store = EvidenceStore(root: URL(filePath: "\(program.scratch)/evidence"))
        runs = try [Verdict.Result.passed, .failed, .passed].enumerated().map { day, result in
            var record = RunRecord()
            record.started = Timestamp(Date(timeIntervalSince1970: Double(day) * 86_400))
            var verdict = Verdict(drill: "NodeKill", case: "pi2", started: record.started)
            verdict.sandbox.profile = "cluster"
            verdict.finished = Timestamp(Date(timeIntervalSince1970: Double(day) * 86_400 + 90))
            (verdict.result, verdict.reason) = (result, "R.md:7: no node\u{1b} became active")
            verdict.ledger = .init(acknowledged: 40, lost: result == .failed ? 3 : 0)
            let run = try store.openRun(record)
            try run.beginCase(verdict, redactor: .none).finish(verdict)
            return run.id
        }
    }

    @Test func `says in which run a case did not pass, and why`() async throws {
        let ended = try await program.run(["history"])
        #expect(ended.exit == 0)
        try expectGolden(ended.out.replacing(/Z-[0-9a-f]{4}/, with: "Z-0000"), "history-flaked")
    }

    @Test func `counts only the runs that are named, each once`() async throws {
        let ended = try await program.run(["history", runs[2], runs[0], runs[2]])
        #expect(ended.exit == 0)
        #expect(!ended.out.contains(runs[1]))
        #expect(ended.out.hasSuffix("0 of 2, at most 78 %\n"))
    }

    @Test(arguments: ["nowhere", "../evidence", ""])
    func `refuses a name that is no run`(_ name: String) async throws {
        let ended = try await program.run(["history", runs[0], name])
        #expect(ended.exit == 2 && ended.out.isEmpty)
        #expect(ended.err.contains("there is no run '\(name)'"))
    }
}
