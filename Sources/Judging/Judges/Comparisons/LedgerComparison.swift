import Basics
import Evidence
package import Ledger
import Runbooks

/// Compares the clients' writes with the contents of the stores, and decides whether any loss is allowed.
///
/// Each acknowledged write must be there exactly once, and unchanged. A write that was refused or never sent must
/// not be there. If the fault destroyed the only copy of a store, the writes since its last backup may be gone.
package struct LedgerComparison {
    private let record: CaseRecord
    let reading: LedgerRecord.Reading
    private var ledger: Verdict.Ledger
    /// The outcome of the writes to each store.
    package private(set) var accounts: [LedgerAccount] = []

    var acknowledged: Int { ledger.acknowledged }

    package static func all(in record: CaseRecord) -> [LedgerComparison] {
        var all: [LedgerComparison] = []
        for reading in record.ledger.readings {
            all.append(LedgerComparison(reading, of: record, after: all.last))
        }
        return all
    }

    /// `earlier` is the comparison of the previous reading; nil if this reading is the first.
    private init(_ reading: LedgerRecord.Reading, of record: CaseRecord, after earlier: LedgerComparison?) {
        self.reading = reading
        self.record = record
        if let earlier {
            // Keep the allowed loss of the first reading. A later reboot must not lose any more writes.
            ledger = earlier.ledger
        } else {
            ledger = record.draft.ledger
            ledger.concededUntil = endsOfAllowedLoss
        }
        let periodsOfAllowedLoss = ledger.concessions(from: record.injected, until: record.confirmed)
        accounts = reading.journal.accounts(since: record.injected ?? 0, conceding: periodsOfAllowedLoss)
        ledger = ledger.counting(accounts)
    }

    /// For each store, the end of the period whose writes it is allowed to lose, in seconds since the case began.
    ///
    /// Only stores that have lost writes are included. It is nil if no store has such a period.
    private var endsOfAllowedLoss: [String: Double]? {
        var ends: [String: Double] = [:]
        for account in reading.journal.accounts() {
            guard let allowed = allowedLoss(of: account.store) else { continue }
            ends[account.store] = allowed.end(of: writes(account.judgement.lost, of: account.store))
        }
        return ends.isEmpty ? nil : ends
    }

    func fill(_ verdict: inout Verdict) {
        verdict.ledger = ledger
        addOutages(to: &verdict)
        verdict.longestGapSeconds = longestGaps
        let unreadStores = accounts.filter { $0.judgement.unread != nil }.map(\.store)
        verdict.unreadStores = unreadStores.isEmpty ? nil : unreadStores
    }

    /// A drill may wait on purpose before it starts the section, and that wait is subtracted from the outage.
    private func addOutages(to verdict: inout Verdict) {
        let secondsUntilConfirmed = record.confirmed.map { $0 - (record.injected ?? 0) } ?? 0
        for account in accounts {
            let outage = verdict.withoutWait(account.outage, confirmedAfter: secondsUntilConfirmed)
            // The outage is nil if the store never accepted writes again. `updateValue` stores that nil under the key.
            verdict.outageSeconds.updateValue(outage, forKey: account.store)
        }
    }

    /// For each store, the longest wait for an acknowledged write, in seconds with three decimals; nil if none is known.
    private var longestGaps: [String: Double]? {
        var gaps: [String: Double] = [:]
        for account in accounts {
            if let gap = account.longestGap { gaps[account.store] = (gap * 1000).rounded() / 1000 }
        }
        return gaps.isEmpty ? nil : gaps
    }

    /// Whether writes are permanently lost or damaged.
    ///
    /// If the section failed before its end, its restore step may not have run. Writes that are missing from a store
    /// with a backup are then not treated as lost.
    package var showsLoss: Bool {
        if record.section.isFollowed { return accounts.hasDamagedWrites }
        guard record.ending?.result == .failed else { return false }
        // Only a store that is restored from a backup has a period of allowed loss.
        let storesWithoutRestore = accounts.filter { ledger.concededSeconds[$0.store] == nil }
        return storesWithoutRestore.hasDamagedWrites
    }

    var finding: WritesFinding? {
        let isAfterBoot = reading.occasion == .booted
        let kind =
            switch reading.occasion {
            // After a change, a store that has stopped is an outage.
            case .recovered where !record.isDrill: damage
            case .recovered, .booted: damage ?? stoppedStores ?? excess
            case .broken: record.isDrill && showsLoss ? damage : nil
            }
        return kind.map { WritesFinding(kind: $0, isOfDrill: record.isDrill, isAfterBoot: isAfterBoot) }
    }

    private var damage: WritesFinding.Kind? {
        let complaints = self.complaints
        if accounts.hasDamagedWrites { return .damaged(complaints.all, firstLoss: complaints.losses.first) }
        let isAllRead = accounts.count == record.ledger.stores.count && complaints.all.facts.isEmpty
        return isAllRead ? nil : .unknown(complaints.all)
    }

    private struct Complaints {
        /// One explanation for each store that has lost more than the case allows.
        var losses: [Explanation] = []
        /// All other problems, such as a changed write or a store that could not be read.
        var others: [String] = []

        var all: Explanation { losses.reduce(Explanation([]), +) + Explanation(others) }
    }

    private var complaints: Complaints {
        var complaints = Complaints()
        for var account in accounts {
            let lost = writes(account.judgement.unconceded, of: account.store)
            if !lost.isEmpty, let allowed = allowedLoss(of: account.store) {
                complaints.losses.append(allowed.words(for: lost))
                // The loss is now explained, so `account.complaint` below must not report it again.
                account.judgement.lost = []
            }
            if let other = account.complaint {
                let error = account.judgement.unread ?? ""
                complaints.others.append(other.asQuote(after: String(other.dropLast(error.count))))
            }
        }
        return complaints
    }

    private var stoppedStores: WritesFinding.Kind? {
        let stopped = accounts.filter { $0.outage == nil }.map(\.store)
        guard record.injected != nil, !stopped.isEmpty else { return nil }
        return .stopped(stopped, areAllSlow: record.ledger.slowStores.isSuperset(of: stopped))
    }

    private var excess: WritesFinding.Kind? {
        record.ledger.budget?.excess(of: ledger, discarded: discardedSeconds).map { .aboveBudget($0) }
    }

    /// For each store, how many seconds of writes from after the fault the restore has undone.
    ///
    /// Only the stores that the case lists under `discards` may lose such writes, so only they are included.
    private var discardedSeconds: [String: Double] {
        var seconds: [String: Double] = [:]
        for (store, end) in ledger.concededUntil ?? [:] where record.rules?.discards.contains(store) == true {
            seconds[store] = max(0, end - (record.injected ?? 0))
        }
        return seconds
    }

    private func allowedLoss(of store: String) -> AllowedLoss? {
        guard let rules = record.rules, let injectedAt = record.injected, let confirmedAt = record.confirmed
        else {
            return nil
        }
        let allowedSeconds = ledger.concededSeconds[store] ?? 0
        let allowedSince = allowedSeconds > 0 ? injectedAt - allowedSeconds : nil
        let firstWriteAfterFault = allWrites(to: store).first { $0.sent >= confirmedAt }
        let sectionEndedAt = record.followed ?? reading.moment
        let mayLoseWritesAfterFault = rules.discards.contains(store)
        return AllowedLoss(
            store: store, injected: injectedAt, confirmed: confirmedAt, followed: sectionEndedAt,
            since: allowedSince, discards: mayLoseWritesAfterFault, firstInFault: firstWriteAfterFault)
    }

    private func allWrites(to store: String) -> [WriteHistory.Write] {
        reading.journal.stores[store]?.history.writes ?? []
    }

    private func writes(_ numbers: [Int], of store: String) -> [WriteHistory.Write] {
        let numbers = Set(numbers)
        return allWrites(to: store).filter { numbers.contains($0.number) }
    }

    var note: String? {
        guard reading.occasion == .recovered, !record.withholdsOutput else { return nil }
        return noteOnLoss ?? noteOnUnnoticedFault
    }

    /// If the fault did not affect any store, the result "nothing was lost" proves little.
    private var noteOnUnnoticedFault: String? {
        let isUnnoticed = accounts.allSatisfy { $0.outage == 0 && $0.judgement.lost.isEmpty }
        guard !accounts.isEmpty, isUnnoticed else { return nil }
        let probes = (record.draft.probeFailedSeconds ?? [:]).keys.sorted()
        return "No store noticed the fault: every write was acknowledged."
            + (probes.isEmpty ? "" : " These probes failed: \(probes.joined(separator: ", ")).")
    }

    private var noteOnLoss: String? {
        guard let interval = record.ledger.backupInterval?.asTime, ledger.conceded > 0,
            let age = ledger.concededSeconds.values.max()
        else { return nil }
        return "What was written since the last backup is lost. Here that backup was \(age.asTime) old. "
            + "Production takes one every \(interval), so there up to \(interval) of writes would be lost."
    }
}

extension [LedgerAccount] {
    /// Whether any store is known to have a wrong write, or to have lost a write that it had to keep.
    var hasDamagedWrites: Bool { contains { $0.judgement.isSound == false } }
}
