import Evidence
import Ledger
import Runbooks

extension LossBudget {
    /// Describes the lost writes that exceed this budget; nil if the loss is within the budget.
    ///
    /// The budget in RECOVERY_MAP.md is the loss that the company can accept. A second limit is checked elsewhere: how old
    /// the backups of a destroyed machine may be (``Lab/concessions(losing:)``). Either limit may be the stricter one.
    ///
    /// - Parameter discarded: For each store, how many seconds of writes after the fault a restore has undone.
    func excess(of ledger: Verdict.Ledger, discarded: [String: Double] = [:]) -> String? {
        switch measure {
        case .writes(let most):
            guard let lost = ledger.lost, lost > most else { return nil }
            return "writes lost: \(lost); RECOVERY_MAP.md allows \(text)"
        case .seconds(let most):
            let lostSeconds = ledger.recoveryPointSeconds.merging(discarded, uniquingKeysWith: +)
            let excessiveLosses = lostSeconds.filter { $0.value > most }.sorted { $0.key < $1.key }
            guard !excessiveLosses.isEmpty else { return nil }
            let stores = excessiveLosses.map { "\($0.key) the last \($0.value.asTime)" }
            return "writes lost: \(stores.joined(separator: ", ")); RECOVERY_MAP.md allows \(text)"
        }
    }
}

extension [LedgerAccount] {
    /// Names the stores that lost older writes than the section reports; nil if there are none.
    ///
    /// A difference of up to three seconds is tolerated, because of clocks and rounding.
    ///
    /// - Parameter reported: How many seconds before the fault the last surviving write was made; negative if after it.
    func lossBeyond(reported: Double) -> String? {
        let limit = Swift.max(0, reported) + 3
        let excessiveLosses = filter { ($0.recoveryPoint ?? 0) > limit }.map { account in
            "\(account.store) the last \((account.recoveryPoint ?? 0).asTime)"
        }
        guard !excessiveLosses.isEmpty else { return nil }
        return "more was lost than the section reports: \(excessiveLosses.joined(separator: ", "))"
    }
}
