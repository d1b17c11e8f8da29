import Evidence
import Foundation
import Judges
import Ledger
import Runbooks

extension CaseRun {
    /// Reads every write back from every store and compares it with what was sent; then checks that the recovery lasts.
    ///
    /// No acknowledged write may be missing, unless the fault destroyed its only copy and the case allows that.
    public func checkLedger() async throws {
        (stage, course.phase) = ("the check of the clients' writes failed", .ledger)
        say("reading every write back")
        try await clients.end()
        let ruling = try await enter(clients.readBack())
        if let note = noteOnLoss() ?? noteOnCalm(ruling.accounts) {
            verdict.notes = [note] + (verdict.notes ?? [])
        }
        try obey(ruling)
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
        try obey(enter(read))
    }

    /// Reads back the stores that still answer, for a case that has ended before its ledger was checked.
    func readBackWhatAnswers() async {
        guard system is any ProbedSystem, confirmed != nil, verdict.ledger.lost == nil,
            let read = await clients.readBackBrokenLab(), let accounts = try? enter(read).accounts
        else { return }
        // A section that was cut short may not have restored its stores yet.
        let restoring = course.isFollowed ? [] : Set(verdict.ledger.concededSeconds.keys)
        if accounts.contains(where: { $0.judgement.isSound == false && !restoring.contains($0.store) }) {
            host.forgetExpiredWait()
        }
    }

    /// Judges each store's last reading, and enters that in the verdict.
    private func enter(_ read: LedgerJournal) throws -> LedgerJudge.Ruling {
        var judge = LedgerJudge(of: verdict.ledger, budget: plan.row.lossBudget, stores: clients.stores)
        (judge.injected, judge.confirmed, judge.followed) = (injected, confirmed, followed ?? now)
        (judge.slowStores, judge.discards) = (system.stores.slow, rules?.discards)
        (judge.mayExceedBudget, judge.reportedLoss) = (mayExceedBudget, reportedLoss)
        try record(.ledger(judge: judge, journal: String(contentsOf: clients.journal, encoding: .utf8)))
        let ruling = judge.ruling(on: read)
        verdict.ledger = ruling.ledger
        try verdict.take(
            ruling.accounts, confirmedAfter: (confirmed ?? 0) - (injected ?? 0), recordingIn: evidence.journal
        )
        return ruling
    }

    private func obey(_ ruling: LedgerJudge.Ruling) throws {
        course.isLedgerSound = ruling.accounts.allSatisfy { $0.judgement.isSound == true }
        guard let objection = ruling.objection else { return }
        stage = objection.withoutOutput ?? stage
        throw DrillEnding(objection)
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
