import Evidence
import Runbooks
import Testing

@testable import Judges

/// How much the map allows to be lost, compared with what was lost.
struct LossBudgetTests {
    private func ledger(lost: Int?, points: [String: Double] = [:]) -> Verdict.Ledger {
        var ledger = Verdict.Ledger(acknowledged: 100, lost: lost)
        ledger.recoveryPointSeconds = points
        return ledger
    }

    @Test func noWriteMeansNone() throws {
        let none = try #require(LossBudget("0 writes"))
        #expect(none.excess(of: ledger(lost: 0)) == nil)
        #expect(none.excess(of: ledger(lost: nil)) == nil)
        #expect(none.excess(of: ledger(lost: 1)) == "writes lost: 1; RECOVERY_MAP.md allows 0 writes")
    }

    /// The backups may allow a greater loss than RECOVERY_MAP.md does.
    @Test func theSecondsOfEachStoreAreHeldAgainstIt() throws {
        let minute = try #require(LossBudget("1 min"))
        #expect(minute.excess(of: ledger(lost: 9, points: ["git": 60, "postgres": 12])) == nil)
        let excess = try #require(minute.excess(of: ledger(lost: 9, points: ["git": 61.5, "postgres": 12])))
        #expect(excess == "writes lost: git the last 1 min 02 s; RECOVERY_MAP.md allows 1 min")
    }
}
