package import Evidence
package import Report

/// The results of a game day so far, read from the evidence alone, where each run names its game day.
package struct GameDayBoard: Sendable {
    /// The runs, oldest first.
    package let runs: [String]
    private let verdicts: [VerdictList.Case]

    /// Reads the runs of a game day.
    ///
    /// - Throws: `EvidenceError` when the folder or the chain cannot be read.
    package init(_ state: GameDayState, in store: EvidenceStore) throws {
        // Runs' names begin with the time at which they started, so older runs need not be opened.
        runs = try store.runs().filter { $0 >= state.started.compact }.filter {
            (try? RunRecord(run: store.runFolder($0)))?.gameDay == state.id
        }
        verdicts = try store.endedCases(of: runs)
    }

    /// The verdict that counts for a case: its last passed or failed one, or else its last one; nil if it was never
    /// begun.
    ///
    /// A game day does not retry a failed case: to repeat it until it passes would be picking results.
    package func verdict(of one: AskedCase) -> Verdict? {
        let attempts = entries(of: one).map(\.verdict)
        return attempts.answer.map { attempts[$0] }
    }

    /// Those cases that have neither passed nor failed.
    func unanswered(among cases: [AskedCase]) -> [AskedCase] { cases.filter { !hasAnswer($0) } }

    /// Whether a case has passed or failed.
    func hasAnswer(_ one: AskedCase) -> Bool {
        (verdict(of: one)?.result ?? .unproven) != .unproven
    }

    private func entries(of one: AskedCase) -> [VerdictList.Case] {
        verdicts.filter { AskedCase(of: $0.verdict) == one }
    }
}
