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
            // Reading back has failed partway. After a reboot, record what was read, so that the verdict's counts match
            // the file of writes. Before a reboot, the last phase (`WindUp`) tries the reading again.
            if occasion == .booted { try? Self.recordReading(.broken, in: lab, &record) }
            throw error
        }
        try Self.recordReading(occasion, in: lab, &record)
    }

    /// Records which writes the clients have found in the stores.
    static func recordReading(_ occasion: LedgerRecord.Occasion, in lab: CaseLab, _ record: inout CaseRecord)
        throws
    {
        let reading = try LedgerRecord.Reading(
            occasion, at: lab.now, of: Data(contentsOf: lab.clients.journal))
        record.ledger.readings.append(reading)
        // Write each store's counts, such as its lost writes, to the case's journal.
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
