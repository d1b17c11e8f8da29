import Evidence
import Ledger
import Runbooks

extension CaseRun {
    /// Reads every write back from every store and compares it with what was sent; then checks that health has lasted.
    ///
    /// No acknowledged write may be missing, changed or there twice, and nothing may be there that was refused or never
    /// sent. If the fault destroyed the only copy of a store, the last seconds that its backups concede may be gone.
    public func checkLedger() async throws {
        stage = "the ledger is not in order"
        say("reading every write back")
        try await clients.end()
        let accounts = try await clients.settleAccounts(since: injected ?? 0, conceding: allowedLoss)
        try verdict.take(accounts, recordingIn: evidence.journal)
        if let note = noteOnLoss() ?? noteOnCalm(accounts) { verdict.notes = [note] + (verdict.notes ?? []) }
        try judge(accounts)
        try await staysHealthy()
    }

    /// Reads back the stores that still answer, for a case that has ended before its ledger was checked.
    func readBackWhatAnswers() async {
        guard system is any ProbedSystem, let injected, confirmed != nil, verdict.ledger.lost == nil,
            let accounts = await clients.accountsOfBrokenLab(since: injected, conceding: allowedLoss)
        else { return }
        try? verdict.take(accounts, recordingIn: evidence.journal)
    }

    private var allowedLoss: [String: ClosedRange<Double>] {
        verdict.ledger.concessions(from: injected, until: confirmed)
    }

    private func judge(_ accounts: [LedgerAccount]) throws {
        course.isLedgerSound = accounts.allSatisfy { $0.judgement.isSound == true }
        let complaints = accounts.compactMap(\.complaint).joined(separator: "; ")
        guard !accounts.contains(where: { $0.judgement.isSound == false }) else {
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
                "stopped taking writes again after the lab was healthy: \(gone.joined(separator: ", "))"
            throw system.stores.slow.isSuperset(of: gone) ? DrillEnding.unproven(words) : .failed(words)
        }
        guard !mayExceedBudget || verdict.ledger.lost != 0 else {
            throw DrillEnding.unproven("no write is gone, so that there was no loss to report")
        }
        if !mayExceedBudget, let excess = plan.row.lossBudget.excess(of: verdict.ledger) {
            throw DrillEnding.failed(excess)
        }
    }

    /// Says that "nothing was lost" may mean little; nil if a store has noticed the fault.
    private func noteOnCalm(_ accounts: [LedgerAccount]) -> String? {
        guard accounts.allSatisfy({ $0.outage == 0 && $0.judgement.lost.isEmpty }) else { return nil }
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
