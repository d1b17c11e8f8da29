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
            // The verdict's counts must match the clients' journal, and an interrupted reading has already written to it.
            // So the partial reading is recorded. Before a reboot this is left to `WindUp`, which reads the stores again
            // if the record has no reading yet.
            if occasion == .booted { try? Self.recordReading(.broken, in: lab, &record) }
            throw error
        }
        try Self.recordReading(occasion, in: lab, &record)
    }

    /// Saves the result of reading the stores: a copy of the clients' journal goes into the record.
    ///
    /// The numbers of acknowledged and lost writes of each store also go into the case's journal, which is a separate file.
    static func recordReading(_ occasion: LedgerRecord.Occasion, in lab: CaseLab, _ record: inout CaseRecord)
        throws
    {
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
