import Evidence
import Ledger
import Runbooks

extension Verdict {
    /// Enters the accounts of the stores in this verdict, in place of earlier ones, and in its journal.
    mutating func take(_ accounts: [LedgerAccount], recordingIn journal: Journal) throws {
        ledger = ledger.counting(accounts)
        for account in accounts { outageSeconds.updateValue(account.outage, forKey: account.store) }
        let gaps = accounts.compactMap { one in
            one.longestGap.map { (one.store, ($0 * 1000).rounded() / 1000) }
        }
        longestGapSeconds = gaps.isEmpty ? nil : Dictionary(uniqueKeysWithValues: gaps)
        let unread = accounts.filter { $0.judgement.unread != nil }.map(\.store)
        unreadStores = unread.isEmpty ? nil : unread
        for account in accounts { try journal.record(.ledger(.init(account))) }
    }

    /// What was lost and what could have been, in words; nil when nothing was.
    var concession: String? {
        guard ledger.conceded > 0 else { return nil }
        let stores = ledger.recoveryPointSeconds.sorted { $0.key < $1.key }.map { store, seconds in
            let most = ledger.concededSeconds[store].map { " of \($0.asTime)" } ?? ""
            return "\(store) the last \(seconds.asTime)\(most)"
        }
        let limit = ledger.concededUntil == nil ? "the backups allow" : "the case allows"
        return
            "\(ledger.conceded) \(ledger.conceded == 1 ? "write is" : "writes are") lost, no more than \(limit): "
            + stores.joined(separator: ", ")
    }
}

extension LossBudget {
    /// What a ledger lost beyond this budget, in words; nil if nothing.
    ///
    /// The budget in RECOVERY_MAP.md is what the company can bear. What the backups of a destroyed machine may lack is
    /// a separate limit, in the code (``Lab/concessions(losing:)``). Either may be the stricter one.
    ///
    /// - Parameter discarded: By store, the seconds after the fault whose writes a restore has discarded.
    func excess(of ledger: Verdict.Ledger, discarded: [String: Double] = [:]) -> String? {
        switch measure {
        case .writes(let most):
            guard let lost = ledger.lost, lost > most else { return nil }
            return "writes lost: \(lost); RECOVERY_MAP.md allows \(text)"
        case .seconds(let most):
            let beyond = ledger.recoveryPointSeconds.merging(discarded, uniquingKeysWith: +).filter {
                $0.value > most
            }.sorted { $0.key < $1.key }
            guard !beyond.isEmpty else { return nil }
            let stores = beyond.map { "\($0.key) the last \($0.value.asTime)" }
            return "writes lost: \(stores.joined(separator: ", ")); RECOVERY_MAP.md allows \(text)"
        }
    }
}

extension JournalEntry.ReadBack {
    init(_ account: LedgerAccount) {
        let judgement = account.judgement
        self.init(
            store: account.store, acknowledged: judgement.acknowledged, refused: judgement.refused,
            unknown: judgement.unknown, lost: judgement.lost)
    }
}

extension [LedgerAccount] {
    /// Names the stores that lost older writes than the section reports; nil if there are none.
    ///
    /// Clocks and rounding may differ by three seconds.
    ///
    /// - Parameter reported: How many seconds before the fault the last surviving write was made; negative if after it.
    func lossBeyond(reported: Double) -> String? {
        let beyond = filter { ($0.recoveryPoint ?? 0) > Swift.max(0, reported) + 3 }.map {
            "\($0.store) the last \(($0.recoveryPoint ?? 0).asTime)"
        }
        guard !beyond.isEmpty else { return nil }
        return "more was lost than the section reports: \(beyond.joined(separator: ", "))"
    }
}
