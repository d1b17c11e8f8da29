import Evidence
import Foundation
import Judges
import Ledger

/// Stops the clients, and reads every write back from every store.
struct ReadBack: Phase {
    let cause = Verdict.Cause.ledger
    var occasion = LedgerRecord.Occasion.recovered

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        if occasion == .recovered { lab.say("reading every write back") }
        try await lab.clients.end()
        do { try await lab.clients.readBack() } catch {
            // The verdict must agree with the ledger's last reading, even if that reading was interrupted.
            if occasion == .booted { try? Self.enter(.broken, in: lab, &record) }
            throw error
        }
        try Self.enter(occasion, in: lab, &record)
    }

    /// Adds the clients' journal to the record, and its counts to the case's own journal.
    static func enter(_ occasion: LedgerRecord.Occasion, in lab: CaseLab, _ record: inout CaseRecord) throws {
        record.ledger.readings.append(
            try .init(occasion, at: lab.now, of: Data(contentsOf: lab.clients.journal)))
        for account in LedgerCheck.all(in: record).last?.accounts ?? [] {
            try lab.mark(.ledger(.init(account)))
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
