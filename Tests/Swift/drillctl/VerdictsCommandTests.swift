import Evidence
import Foundation
import Testing

/// The exit status of `drillctl verdicts` when a provider could not run every case.
@Suite struct VerdictsCommandTests {
    @Test(arguments: [(Verdict.Result.passed, 0), (.failed, 1), (nil, 1)] as [(Verdict.Result?, Int32)])
    func `only the cases that were run decide, and there must be one`(result: Verdict.Result?, exit: Int32)
        async throws
    {
        let program = try Program()
        let run = try EvidenceStore(root: URL(filePath: "\(program.scratch)/evidence")).openRun(
            RunRecord(), signedBy: nil)
        try run.skip(
            .init(drill: "PowerCut", case: "old clocks", missingCapabilities: ["own-clock"], command: "c"))
        if let result {
            var verdict = Verdict(drill: "PowerCut", case: "at once")
            verdict.result = result
            try run.beginCase(verdict, redactor: .none).finish(verdict)
        }
        let ended = try await program.run(["verdicts"])
        #expect(ended.exit == exit)
        #expect(ended.out.contains("not run: PowerCut / old clocks: needs own-clock; run it with: c\n"))
    }
}
