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
