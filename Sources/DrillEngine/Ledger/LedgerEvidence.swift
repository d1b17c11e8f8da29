import Evidence
import Ledger

extension Verdict {
    /// Enters the accounts of the stores in this verdict, in place of earlier ones, and in its journal.
    mutating func take(
        _ accounts: [LedgerAccount], confirmedAfter delay: Double = 0, recordingIn journal: Journal
    ) throws {
        ledger = ledger.counting(accounts)
        for account in accounts {
            outageSeconds.updateValue(
                withoutWait(account.outage, confirmedAfter: delay), forKey: account.store)
        }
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

extension JournalEntry.ReadBack {
    init(_ account: LedgerAccount) {
        let judgement = account.judgement
        self.init(
            store: account.store, acknowledged: judgement.acknowledged, refused: judgement.refused,
            unknown: judgement.unknown, lost: judgement.lost)
    }
}
