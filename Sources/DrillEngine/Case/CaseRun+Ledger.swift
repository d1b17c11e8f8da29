import Evidence
import Foundation
import Ledger
import Runbooks

extension CaseRun {
    /// Reads every write back from every store and compares it with what was sent; then checks that the recovery lasts.
    ///
    /// No acknowledged write may be missing, changed or there twice, and nothing may be there that was refused or never
    /// sent. If the fault destroyed the only copy of a store, the last seconds that its backups concede may be gone.
    public func checkLedger() async throws {
        stage = "the check of the clients' writes failed"
        say("reading every write back")
        try await clients.end()
        let read = try await clients.readBack()
        let accounts = try enter(read)
        if let note = noteOnLoss() ?? noteOnCalm(accounts) { verdict.notes = [note] + (verdict.notes ?? []) }
        try judge(accounts, of: read)
        try await staysHealthy()
        try await checkAfterwards()
    }

    /// Reads every write back once more, after a restart.
    func checkLedgerAgain() async throws {
        let read: LedgerJournal
        do {
            read = try await clients.readBack()
        } catch {
            // The verdict must agree with the ledger's last reading, even with one that was cut off.
            _ = try? enter(LedgerJournal(contentsOf: clients.journal.path))
            throw error
        }
        try judge(enter(read), of: read)
    }

    /// Reads back the stores that still answer, for a case that has ended before its ledger was checked.
    func readBackWhatAnswers() async {
        guard system is any ProbedSystem, confirmed != nil, verdict.ledger.lost == nil,
            let read = await clients.readBackBrokenLab(), let accounts = try? enter(read)
        else { return }
        // A section that was cut short may not have restored its stores yet.
        let restoring = course.isFollowed ? [] : Set(verdict.ledger.concededSeconds.keys)
        if accounts.contains(where: { $0.judgement.isSound == false && !restoring.contains($0.store) }) {
            host.forgetExpiredWait()
        }
    }

    /// Judges each store's last reading, and enters that in the verdict.
    private func enter(_ read: LedgerJournal) throws -> [LedgerAccount] {
        // What a restart loses later is never allowed.
        if verdict.ledger.lost == nil {
            let ends = read.accounts().reduce(into: [String: Double]()) { ends, one in
                ends[one.store] = allowedLoss(of: one.store)?.end(
                    of: read.writes(one.judgement.lost, of: one.store))
            }
            verdict.ledger.concededUntil = ends.isEmpty ? nil : ends
        }
        let accounts = read.accounts(
            since: injected ?? 0, conceding: verdict.ledger.concessions(from: injected, until: confirmed))
        try verdict.take(accounts, recordingIn: evidence.journal)
        return accounts
    }

    private func allowedLoss(of store: String) -> AllowedLoss? {
        guard let rules, let injected, let confirmed else { return nil }
        return AllowedLoss(
            store: store, injected: injected, confirmed: confirmed, followed: followed ?? now,
            since: verdict.ledger.concededSeconds[store].flatMap { $0 > 0 ? injected - $0 : nil },
            discards: rules.discards.contains(store))
    }

    /// What is wrong with the stores: their losses in words, and all else.
    private func complaints(about accounts: [LedgerAccount], of read: LedgerJournal) -> (
        losses: [String], others: [String]
    ) {
        accounts.reduce(into: ([], [])) { found, account in
            var account = account
            let lost = read.writes(account.judgement.unconceded, of: account.store)
            if !lost.isEmpty, let allowed = allowedLoss(of: account.store) {
                found.losses.append(allowed.words(for: lost))
                account.judgement.lost = []
            }
            if let other = account.complaint { found.others.append(other) }
        }
    }

    private func judge(_ accounts: [LedgerAccount], of read: LedgerJournal) throws {
        course.isLedgerSound = accounts.allSatisfy { $0.judgement.isSound == true }
        let (losses, others) = complaints(about: accounts, of: read)
        let complaints = (losses + others).joined(separator: "; ")
        guard !accounts.contains(where: { $0.judgement.isSound == false }) else {
            // These words quote nothing, so a case with real backups may say them too.
            if let loss = losses.first { stage = "the restore has replaced a store's data: \(loss)" }
            throw DrillEnding.failed(complaints)
        }
        if let reportedLoss, let complaint = accounts.lossBeyond(reported: reportedLoss) {
            throw DrillEnding.failed(complaint)
        }
        guard accounts.count == clients.stores.count, complaints.isEmpty else {
            throw DrillEnding.unproven("the ledger cannot be judged: \(complaints)")
        }
        let gone = accounts.filter { $0.outage == nil }.map(\.store)
        guard injected == nil || gone.isEmpty else {
            let words =
                "stopped accepting writes again after the lab was healthy: \(gone.joined(separator: ", "))"
            throw system.stores.slow.isSuperset(of: gone) ? DrillEnding.unproven(words) : .failed(words)
        }
        guard !mayExceedBudget || verdict.ledger.lost != 0 else {
            throw DrillEnding.unproven("no write was lost, so there was no loss to report")
        }
        let discarded = (verdict.ledger.concededUntil ?? [:]).filter {
            rules?.discards.contains($0.key) == true
        }
        .mapValues { max(0, $0 - (injected ?? 0)) }
        if !mayExceedBudget, let excess = plan.row.lossBudget.excess(of: verdict.ledger, discarded: discarded)
        {
            stage = excess
            throw DrillEnding.failed(excess)
        }
    }

    /// Says that "nothing was lost" may mean little; nil if a store has noticed the fault.
    private func noteOnCalm(_ accounts: [LedgerAccount]) -> String? {
        guard !accounts.isEmpty, accounts.allSatisfy({ $0.outage == 0 && $0.judgement.lost.isEmpty }) else {
            return nil
        }
        let probes = (verdict.probeFailedSeconds ?? [:]).sorted { $0.key < $1.key }
            .map { "\($0.key) for about \($0.value.asTime)" }
        return "No store noticed the fault: every write was acknowledged."
            + (probes.isEmpty ? "" : " These probes failed: \(probes.joined(separator: ", ")).")
    }

    /// What the loss since this case's backup would be at production's schedule; nil if there is nothing to say.
    private func noteOnLoss() -> String? {
        guard let interval = backup?.of.productionInterval?.seconds.asTime, verdict.ledger.conceded > 0,
            let age = verdict.ledger.concededSeconds.values.max()
        else { return nil }
        return "What was written since the last backup is lost. Here that backup was \(age.asTime) old. "
            + "Production takes one every \(interval), so there up to \(interval) of writes would be lost."
    }
}

extension LedgerJournal {
    fileprivate func writes(_ numbers: [Int], of store: String) -> [WriteHistory.Write] {
        let numbers = Set(numbers)
        return stores[store]?.history.writes.filter { numbers.contains($0.number) } ?? []
    }
}
