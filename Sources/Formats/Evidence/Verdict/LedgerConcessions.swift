package import Ledger

extension Verdict.Ledger {
    /// For each store whose only copy was destroyed, the period (in seconds of the case) whose writes may be lost.
    ///
    /// It begins before the injection, by as many seconds as the store's backups may lag behind. It ends when the fault
    /// was confirmed: after that the destroyed machine cannot have acknowledged anything. A case may name another
    /// end, such as the restore that discarded later writes.
    package func concessions(from injected: Double?, until confirmed: Double?) -> [String: ClosedRange<
        Double
    >] {
        guard let injected, let confirmed, confirmed >= injected else { return [:] }
        // A damaged verdict may hold a negative number, which counts as 0.
        return concededSeconds.reduce(into: [:]) { spans, store in
            let begin = injected - max(0, store.value)
            spans[store.key] = begin...max(begin, concededUntil?[store.key] ?? confirmed)
        }
    }

    /// New counts from these accounts, with the same allowed loss as this value.
    package func counting(_ accounts: [LedgerAccount]) -> Self {
        var counts = Self(lost: 0)
        counts.concededSeconds = concededSeconds
        counts.concededUntil = concededUntil
        for account in accounts { counts.take(account) }
        return counts
    }

    /// Adds the result for one store, once all its writes are read back.
    package mutating func take(_ account: LedgerAccount) {
        let judgement = account.judgement
        acknowledged += judgement.acknowledged
        refused += judgement.refused
        unknown += judgement.unknown
        lost = (lost ?? 0) + judgement.lost.count
        conceded += judgement.conceded.count
        recoveryPointSeconds[account.store] = account.recoveryPoint
        if !judgement.lost.isEmpty {
            lostWrites = lostWrites ?? [:]
            lostWrites?[account.store] = LedgerAccount.ranges(judgement.lost)
        }
    }
}
