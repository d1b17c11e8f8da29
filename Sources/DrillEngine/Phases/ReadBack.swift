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
            // A failed reading has already written to the clients' journal, and the verdict's counts must match that.
            // `WindUp` reads the stores again only if the record has no reading. After a reboot it already has one, so
            // the partial reading must be recorded here.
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
        let reading = try LedgerRecord.Reading(
            occasion, at: lab.now, of: Data(contentsOf: lab.clients.journal))
        record.ledger.readings.append(reading)
        let accountOfEachStore = LedgerCheck.all(in: record).last?.accounts ?? []
        for account in accountOfEachStore {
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
