package import Evidence
import Foundation
package import Judges
import Ledger

/// Stops the clients, and reads every write back from every store.
package struct ReadBack: Phase {
    package let cause = Verdict.Cause.ledger
    let occasion: LedgerRecord.Occasion

    package init(occasion: LedgerRecord.Occasion = .recovered) { self.occasion = occasion }

    package func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        if occasion == .recovered { lab.say("reading every write back") }
        try await lab.clients.end()
        do { try await lab.clients.readBack() } catch {
            // `WindUp` does not retry the reading after a reboot, so the verdict would omit its partial result.
            let isReadingAfterReboot = occasion == .booted
            if isReadingAfterReboot { try? Self.recordReading(.broken, in: lab, &record) }
            throw error
        }
        try Self.recordReading(occasion, in: lab, &record)
    }

    static func recordReading(
        _ occasion: LedgerRecord.Occasion, in lab: CaseContext, _ record: inout CaseRecord
    )
        throws
    {
        let reading = try LedgerRecord.Reading(
            occasion, at: lab.now, of: Data(contentsOf: lab.clients.journal))
        record.ledger.readings.append(reading)
        let accountOfEachStore = LedgerComparison.all(in: record).last?.accounts ?? []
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
