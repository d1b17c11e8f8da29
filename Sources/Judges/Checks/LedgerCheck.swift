import Evidence
package import Ledger
import Runbooks

/// Decides whether a case may lose the writes that it has lost.
///
/// No acknowledged write may be missing, changed or there twice, and nothing may be there that was refused or never
/// sent. If the fault destroyed the only copy of a store, the last seconds that its backups lack may be gone.
package struct LedgerCheck {
    private let record: CaseRecord
    let reading: LedgerRecord.Reading
    /// The verdict's ledger with the counts of this reading.
    private var ledger: Verdict.Ledger
    /// The outcome of the writes to each store.
    package private(set) var accounts: [LedgerAccount] = []

    /// Returns one check for each reading of the stores.
    package static func all(in record: CaseRecord) -> [LedgerCheck] {
        record.ledger.readings.reduce(into: []) { checks, reading in
            checks.append(LedgerCheck(reading, of: record, after: checks.last))
        }
    }

    static func objections(to record: CaseRecord, filling verdict: inout Verdict) -> [Objection] {
        let checks = all(in: record)
        checks.last?.fill(&verdict)
        if let first = checks.first, first.reading.occasion == .recovered, !record.withholdsOutput,
            let note = first.noteOnLoss ?? first.noteOnCalm
        {
            verdict.notes = [note] + (verdict.notes ?? [])
        }
        return checks.compactMap(\.objection)
    }

    private init(_ reading: LedgerRecord.Reading, of record: CaseRecord, after earlier: LedgerCheck?) {
        self.reading = reading
        self.record = record
        ledger = earlier?.ledger ?? record.draft.ledger
        // Only the first reading sets the allowed loss. Writes that a later restart loses are never allowed.
        if earlier == nil {
            let ends = reading.journal.accounts().reduce(into: [String: Double]()) { ends, one in
                ends[one.store] = allowedLoss(of: one.store)?.end(
                    of: writes(one.judgement.lost, of: one.store))
            }
            ledger.concededUntil = ends.isEmpty ? nil : ends
        }
        accounts = reading.journal.accounts(
            since: record.injected ?? 0,
            conceding: ledger.concessions(from: record.injected, until: record.confirmed))
        ledger = ledger.counting(accounts)
    }

    /// Adds the counts of writes and the outage of each store to the verdict.
    func fill(_ verdict: inout Verdict) {
        verdict.ledger = ledger
        let delay = record.confirmed.map { $0 - (record.injected ?? 0) } ?? 0
        for one in accounts {
            verdict.outageSeconds.updateValue(
                verdict.withoutWait(one.outage, confirmedAfter: delay), forKey: one.store)
        }
        let gaps = accounts.compactMap { account in
            account.longestGap.map { seconds in (account.store, (seconds * 1000).rounded() / 1000) }
        }
        verdict.longestGapSeconds = gaps.isEmpty ? nil : Dictionary(uniqueKeysWithValues: gaps)
        let unread = accounts.filter { $0.judgement.unread != nil }.map(\.store)
        verdict.unreadStores = unread.isEmpty ? nil : unread
    }

    /// Whether writes are lost or damaged, and the rest of the section could not have put that right.
    package var showsLoss: Bool {
        guard record.section.isFollowed || record.ending?.result == .failed else { return false }
        let restoring = record.section.isFollowed ? [] : Set(ledger.concededSeconds.keys)
        return accounts.contains { $0.judgement.isSound == false && !restoring.contains($0.store) }
    }

    var objection: Objection? {
        switch reading.occasion {
        case .recovered: objectionToWrites ?? objectionToAmount
        case .booted: (objectionToWrites ?? objectionToAmount)?.afterBoot(in: record)
        case .broken: showsLoss ? objectionToWrites : nil
        }
    }

    private var objectionToWrites: Objection? {
        var losses: [Explanation] = []
        var others: [String] = []
        for var account in accounts {
            let lost = writes(account.judgement.unconceded, of: account.store)
            if !lost.isEmpty, let allowed = allowedLoss(of: account.store) {
                losses.append(allowed.words(for: lost))
                account.judgement.lost = []
            }
            if let other = account.complaint { others.append(other) }
        }
        let complaints = losses.reduce(Explanation([]), +) + Explanation(others)
        guard !accounts.contains(where: { $0.judgement.isSound == false }) else {
            return .failed(
                .ledger, complaints,
                withoutOutput: losses.first.map { "the restore has replaced a store's data: \($0)" })
        }
        if let complaint = record.ledger.reportedLoss.flatMap(accounts.lossBeyond) {
            return .failed(.ledger, Explanation([complaint]))
        }
        guard accounts.count == record.ledger.stores.count, complaints.facts.isEmpty else {
            return .unproven(.ledger, "it is not known whether writes were lost: \(complaints)")
        }
        let gone = accounts.filter { $0.outage == nil }.map(\.store)
        guard record.injected != nil, !gone.isEmpty else { return nil }
        let words: Explanation =
            "the lab was healthy, but then these stores stopped accepting writes again: \(gone.joined(separator: ", "))"
        return record.ledger.slowStores.isSuperset(of: gone)
            ? .unproven(.ledger, words) : .failed(.ledger, words)
    }

    private var objectionToAmount: Objection? {
        guard !record.ledger.mayExceedBudget else {
            return ledger.lost == 0
                ? .unproven(.ledger, "no write was lost, so there was no loss to report") : nil
        }
        let discardedUntil = (ledger.concededUntil ?? [:]).filter { store, _ in
            record.rules?.discards.contains(store) == true
        }
        let discarded = discardedUntil.mapValues { end in max(0, end - (record.injected ?? 0)) }
        return record.ledger.budget?.excess(of: ledger, discarded: discarded).map { excess in
            .failed(.ledger, Explanation([excess]), withoutOutput: Explanation([excess]))
        }
    }

    private func allowedLoss(of store: String) -> AllowedLoss? {
        guard let rules = record.rules, let injected = record.injected, let confirmed = record.confirmed
        else {
            return nil
        }
        return AllowedLoss(
            store: store, injected: injected, confirmed: confirmed,
            followed: record.followed ?? reading.moment,
            since: ledger.concededSeconds[store].flatMap { $0 > 0 ? injected - $0 : nil },
            discards: rules.discards.contains(store),
            firstInFault: reading.journal.stores[store]?.history.writes.first { $0.sent >= confirmed })
    }

    private func writes(_ numbers: [Int], of store: String) -> [WriteHistory.Write] {
        let numbers = Set(numbers)
        return reading.journal.stores[store]?.history.writes.filter { numbers.contains($0.number) } ?? []
    }

    /// A note that no store noticed the fault, so that "nothing was lost" proves little; nil if a store noticed it.
    private var noteOnCalm: String? {
        guard !accounts.isEmpty, accounts.allSatisfy({ $0.outage == 0 && $0.judgement.lost.isEmpty }) else {
            return nil
        }
        let probes = (record.draft.probeFailedSeconds ?? [:]).sorted { $0.key < $1.key }
            .map { "\($0.key) for about \($0.value.asTime)" }
        return "No store noticed the fault: every write was acknowledged."
            + (probes.isEmpty ? "" : " These probes failed: \(probes.joined(separator: ", ")).")
    }

    /// A note on how much would be lost with production's backup schedule; nil if it does not apply.
    private var noteOnLoss: String? {
        guard let interval = record.ledger.backupInterval?.asTime, ledger.conceded > 0,
            let age = ledger.concededSeconds.values.max()
        else { return nil }
        return "What was written since the last backup is lost. Here that backup was \(age.asTime) old. "
            + "Production takes one every \(interval), so there up to \(interval) of writes would be lost."
    }
}
