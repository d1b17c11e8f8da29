import Evidence
import Ledger
import Runbooks

extension LossBudget {
    /// Describes the loss if it is larger than this budget (RPO) allows; otherwise returns nil.
    ///
    /// A store must also keep every write that is older than its backup. That rule is checked separately.
    ///
    /// - Parameter discarded: For each store, the seconds of writes from after the fault that a restore has undone.
    ///   They are added to the seconds lost before the fault.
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
    /// Names the stores that have lost more writes than the section told the operator; nil if there are none.
    ///
    /// - Parameter reported: The loss that the section has reported. For example, 30 means the writes of the last 30 s
    ///   before the fault. A negative number counts as 0.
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
