import Report
import Runbooks

/// Estimates how much longer a game day takes, from how long its cases took in past runs.
struct GameDayForecast: Sendable {
    /// Seconds that a case usually takes.
    private let usual: [AskedCase: Double]

    init(_ history: RunHistory) {
        let known = history.cases.compactMap { one in
            one.usualSeconds.map { (AskedCase(profile: one.profile, drill: one.drill, case: one.case), $0) }
        }
        self.init(usual: Dictionary(known) { first, _ in first })
    }

    init(usual: [AskedCase: Double]) { self.usual = usual }

    /// Sorts cases so that no long one runs alone at the end; without a past time, the recovery budget stands for it.
    func longestFirst(_ cases: [AskedCase], in plan: GameDayPlan) -> [AskedCase] {
        let budgets = plan.rows.flatMap { row in plan.asked(in: row).map { ($0, row.recoveryBudget.seconds) }
        }
        let seconds = usual.merging(budgets) { measured, _ in measured }
        return cases.sorted { seconds[$0, default: 0] > seconds[$1, default: 0] }
    }

    /// Seconds for these cases, one after the other; nil without any past time.
    ///
    /// A case that was never timed counts as the mean of all timed ones.
    func seconds(for cases: [AskedCase]) -> Double? {
        guard !usual.isEmpty else { return nil }
        let mean = usual.values.reduce(0, +) / Double(usual.count)
        return cases.reduce(0) { $0 + (usual[$1] ?? mean) }
    }

    /// The estimated seconds still to come: what the remaining cases took in past runs, times the pace of this sitting.
    ///
    /// The pace is the time that the cases of this sitting have taken, divided by what they took in past runs.
    func remaining(_ left: [AskedCase], done: [AskedCase], in elapsed: Double) -> Double? {
        guard let ahead = seconds(for: left), let behind = seconds(for: done) else { return nil }
        return ahead * (behind > 0 ? elapsed / behind : 1)
    }
}
