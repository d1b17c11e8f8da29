package import Evidence
package import Ledger
package import Runbooks

/// Decides whether a case may lose the writes that it has lost.
///
/// No acknowledged write may be missing, changed or there twice, and nothing may be there that was refused or never
/// sent. If the fault destroyed the only copy of a store, the last seconds that its backups lack may be gone.
/// All times are seconds since the start of the case.
package struct LedgerJudge: Codable, Sendable {
    /// What follows from one reading of the stores.
    package struct Ruling: Sendable {
        package let accounts: [LedgerAccount]
        /// The verdict's ledger with their counts.
        package let ledger: Verdict.Ledger
        package fileprivate(set) var objection: Objection?
    }

    /// The verdict's ledger so far, which says how many seconds each store may lose.
    private let ledger: Verdict.Ledger
    private let budget: LossBudget
    private let stores: [String]
    /// The stores that are written to so seldom that their silence proves nothing.
    package var slowStores: Set<String> = []
    /// When the fault was injected, when it was confirmed, and when the section had ended.
    package var injected: Double?, confirmed: Double?, followed = 0.0
    /// The stores whose writes between the fault and the restore may be lost; nil for a lab without a manifest.
    package var discards: Set<String>?
    /// Whether more may be lost than the budget allows; the section has to report that loss.
    package var mayExceedBudget = false
    /// How long before the fault the last surviving write was made, as the section has reported it.
    package var reportedLoss: Double?

    package init(of ledger: Verdict.Ledger, budget: LossBudget, stores: [String]) {
        (self.ledger, self.budget, self.stores) = (ledger, budget, stores)
    }

    /// Judges each store's last reading.
    package func ruling(on read: LedgerJournal) -> Ruling {
        var ledger = ledger
        // What a restart loses later is never allowed.
        if ledger.lost == nil {
            let ends = read.accounts().reduce(into: [String: Double]()) { ends, one in
                ends[one.store] = allowedLoss(of: one.store)?.end(
                    of: read.writes(one.judgement.lost, of: one.store))
            }
            ledger.concededUntil = ends.isEmpty ? nil : ends
        }
        let accounts = read.accounts(
            since: injected ?? 0, conceding: ledger.concessions(from: injected, until: confirmed))
        var ruling = Ruling(accounts: accounts, ledger: ledger.counting(accounts))
        ruling.objection = objection(to: accounts, of: read) ?? objection(toLossIn: ruling.ledger)
        return ruling
    }

    private func allowedLoss(of store: String) -> AllowedLoss? {
        guard let discards, let injected, let confirmed else { return nil }
        return AllowedLoss(
            store: store, injected: injected, confirmed: confirmed, followed: followed,
            since: ledger.concededSeconds[store].flatMap { $0 > 0 ? injected - $0 : nil },
            discards: discards.contains(store))
    }

    private func objection(to accounts: [LedgerAccount], of read: LedgerJournal) -> Objection? {
        var (losses, others) = ([String](), [String]())
        for var account in accounts {
            let lost = read.writes(account.judgement.unconceded, of: account.store)
            if !lost.isEmpty, let allowed = allowedLoss(of: account.store) {
                losses.append(allowed.words(for: lost))
                account.judgement.lost = []
            }
            if let other = account.complaint { others.append(other) }
        }
        let complaints = (losses + others).joined(separator: "; ")
        guard !accounts.contains(where: { $0.judgement.isSound == false }) else {
            return .failed(
                complaints,
                withoutOutput: losses.first.map { "the restore has replaced a store's data: \($0)" })
        }
        if let complaint = reportedLoss.flatMap(accounts.lossBeyond) { return .failed(complaint) }
        guard accounts.count == stores.count, complaints.isEmpty else {
            return .unproven("it is not known whether writes were lost: \(complaints)")
        }
        let gone = accounts.filter { $0.outage == nil }.map(\.store)
        guard injected != nil, !gone.isEmpty else { return nil }
        let words =
            "the lab was healthy, but then these stores stopped accepting writes again: \(gone.joined(separator: ", "))"
        return slowStores.isSuperset(of: gone) ? .unproven(words) : .failed(words)
    }

    private func objection(toLossIn ledger: Verdict.Ledger) -> Objection? {
        guard !mayExceedBudget else {
            return ledger.lost == 0 ? .unproven("no write was lost, so there was no loss to report") : nil
        }
        let discarded = (ledger.concededUntil ?? [:]).filter { discards?.contains($0.key) == true }
            .mapValues { max(0, $0 - (injected ?? 0)) }
        return budget.excess(of: ledger, discarded: discarded).map { .failed($0, withoutOutput: $0) }
    }
}

extension LedgerJournal {
    fileprivate func writes(_ numbers: [Int], of store: String) -> [WriteHistory.Write] {
        let numbers = Set(numbers)
        return stores[store]?.history.writes.filter { numbers.contains($0.number) } ?? []
    }
}
