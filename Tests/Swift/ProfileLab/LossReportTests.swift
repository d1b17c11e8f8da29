import Foundation
import Testing

@testable import DrillEngine
@testable import Judges
@testable import Ledger
@testable import ProfileLab

/// The loss that a section reports must not be smaller than the real one.
@Suite struct LossReportTests {
    @Test func theLastCommitIsWhatTheRunbooksToolsTell() throws {
        let said = [
            "nothing is damaged\n",
            "restored, on timeline 2, the last commit of 2026-12-18 18:20:11.520313+00\n",
            "beside: base backup 20261218T181500Z and the log to its end, the last commit of 2026-12-18 18:21:07+00\nLOST\n",
        ]
        let last = try #require(LossReport.lastCommit(in: said))
        #expect(last.timeIntervalSince1970 == 1_797_618_067)
        let base = LossReport.lastCommit(in: ["the last commit of base backup 20261218T181500Z"])
        #expect(try base == Date("2026-12-18T18:15:00Z", strategy: .iso8601))
        #expect(LossReport.lastCommit(in: ["LOST: the log has a gap"]) == nil)
        #expect(LossReport.lastCommit(in: ["the last commit of 2026-12-18 18:20:11.52+02"]) == nil)
    }

    /// The loss is counted from the fault, since the host's clock may be set while the section is followed.
    @Test func whatIsToldIsCountedFromTheFault() {
        let fault = Date(timeIntervalSince1970: 1_797_618_087)
        #expect(LossReport.lastCommit(in: ["the last commit of 2026-12-18 18:21:07+00"]) == fault - 20)
    }

    private static func account(losing seconds: Double?) -> LedgerAccount {
        LedgerAccount(
            store: "postgres",
            judgement: LedgerJudgement(WriteHistory(), readings: [], expected: { "\($0)" }), outage: 0,
            longestGap: 0, recoveryPoint: seconds)
    }

    @Test(arguments: [
        (20.0, 18.0, false), (20, 22, false), (20, 24, true), (-5, 0, false), (-5, 4, true),
        (20, nil, false),
    ])
    func whatIsGoneBeyondItIsFoundOut(told: Double, lost: Double?, isUnderstated: Bool) {
        let complaint = [Self.account(losing: lost)].lossBeyond(reported: told)
        #expect((complaint != nil) == isUnderstated, "\(complaint ?? "none")")
    }
}
