import Evidence
import Ledger
import Runbooks

extension LossBudget {
    /// Describes the lost writes that exceed this budget; nil if the loss is within the budget.
    ///
    /// The age of the backups is a separate limit (see ``Lab/concessions(losing:)``).
    ///
    /// - Parameter discarded: For each store, the seconds of writes lost after the fault. They count against the budget too.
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
    /// Names the stores that have lost more seconds of writes than the section reports; nil if there are none.
    ///
    /// - Parameter reported: The seconds of writes before the fault that the section reports as lost. A negative number
    ///   means that the last surviving write is newer than the fault, and counts as 0.
    func lossBeyond(reported: Double) -> String? {
        let toleranceForClocksAndRounding = 3.0
        let limit = Swift.max(0, reported) + toleranceForClocksAndRounding
        var excessiveLosses: [String] = []
        for account in self {
            let lostSeconds = account.recoveryPoint ?? 0
            if lostSeconds > limit {
                excessiveLosses.append("\(account.store) the last \(lostSeconds.asTime)")
            }
        }
        guard !excessiveLosses.isEmpty else { return nil }
        return "more was lost than the section reports: \(excessiveLosses.joined(separator: ", "))"
    }
}
