import Foundation
import Ledger

/// Judges a case again from its own journals, and compares the result with its verdict.
struct CaseJudgement {
    private let verdict: Verdict
    private(set) var complaints: [String] = []

    /// Judges a case from its files.
    ///
    /// - Parameters:
    ///   - journal: the content of `journal.jsonl`.
    ///   - ledger: the content of `ledger.jsonl`; nil if there is none.
    ///   - path: the case's folder, for messages.
    init(_ verdict: Verdict, journal: Data, ledger: Data?, path: String) {
        self.verdict = verdict
        do {
            let events = try Journal.read(journal, path: "\(path)/\(CaseFiles.journal)").events
            judge(events)
            try judge(ledger, events)
        } catch {
            complaints.append("\(error)")
        }
    }

    private mutating func judge(_ events: [JournalEvent]) {
        guard case .verdict(let said)? = events.last?.entry, said.result == verdict.result else {
            return complaints.append("its journal does not end in this verdict")
        }
        guard verdict.result == .passed else { return }
        guard verdict.kind == nil else { return judgeChecks(events) }
        guard let injected = events.moment(.inject), let confirmed = events.moment(.confirmed),
            let whole = events.moment(.whole), injected <= confirmed, confirmed <= whole,
            verdict.fault?.confirmed == true
        else {
            return complaints.append(
                "it passed, but its journal does not record a fault, its confirmation and a healthy lab afterwards"
            )
        }
        if verdict.checks?.allSatisfy(\.holds) == false {
            complaints.append("it passed, although a check after the recovery failed")
        }
        let recovery = verdict.recoverySeconds ?? 0
        if recovery + (verdict.waitedSeconds ?? 0) + 0.001 < whole - injected {
            complaints.append("its journal records a longer recovery than the verdict")
        }
        if let budget = verdict.budgetSeconds, recovery > budget {
            complaints.append("it passed, but took longer than its budget")
        }
    }

    /// Whether the change only touches roots that are planned but not applied, so it has no lab and no clients.
    private var isOnlyPlanned: Bool { verdict.kind == .apply && verdict.sandbox.provider == "none" }

    private mutating func judgeChecks(_ events: [JournalEvent]) {
        let checks = verdict.checks ?? []
        if checks.isEmpty || !checks.allSatisfy(\.holds) {
            complaints.append("it passed, but has no checks or a failed check")
        }
        if verdict.kind == .apply, !isOnlyPlanned,
            events.moment(.inject) == nil || events.moment(.whole) == nil
        {
            complaints.append(
                "it passed, but its journal does not record a change and a healthy lab after it")
        }
    }

    private mutating func judge(_ ledger: Data?, _ events: [JournalEvent]) throws {
        guard verdict.hasClients, !isOnlyPlanned else { return }
        // Without a reading of the ledger there are no counts to compare; a passed verdict must have one.
        guard verdict.result == .passed || verdict.ledger.lost != nil else { return }
        guard let ledger else { return complaints.append("it has no \(CaseFiles.ledger) to judge") }
        let injected = events.moment(.inject)
        let accounts = try LedgerJournal(parsing: ledger).accounts(
            since: injected ?? 0,
            conceding: verdict.ledger.concessions(from: injected, until: events.moment(.confirmed)))
        var again = verdict.ledger.counting(accounts)
        // Older verdicts say how many writes were lost, but not which.
        if verdict.ledger.lostWrites == nil { again.lostWrites = nil }
        // Older verdicts have a negative recovery point for writes that were lost after the fault.
        var said = verdict.ledger
        said.recoveryPointSeconds = said.recoveryPointSeconds.mapValues { max(0, $0) }
        let delay = (events.moment(.confirmed) ?? 0) - (injected ?? 0)
        let outages = Dictionary(
            uniqueKeysWithValues: accounts.map {
                ($0.store, verdict.withoutWait($0.outage, confirmedAfter: delay))
            })
        if again != said || outages != verdict.outageSeconds {
            complaints.append("the writes in its ledger do not match the verdict")
        }
        guard verdict.result == .passed else { return }
        if accounts.isEmpty, verdict.hasNoStore != true {
            complaints.append("it passed, but its ledger names no store")
        }
        for account in accounts where account.judgement.isSound != true {
            complaints.append(
                "it passed, but its ledger shows a problem: \(account.complaint ?? account.store)")
        }
    }
}

extension [JournalEvent] {
    /// The time of the first event of a kind, in seconds since the journal began.
    package func moment(_ kind: JournalEntry.Kind) -> Double? { first { $0.entry.kind == kind }?.at }
}
