package import Foundation
import Ledger
package import Runbooks

/// The clients' writes as they were read back from the stores, and the limits on losing them.
package struct LedgerRecord: Codable, Sendable {
    /// The point in the case at which the stores were read.
    package enum Occasion: String, Codable, Sendable {
        /// After the recovery or the change.
        case recovered
        /// After the reboot.
        case booted
        /// The case has ended early, so only the stores that still answered were read.
        case broken
    }

    /// One reading of the stores, with the journal that lists each write, its answer, and what was read back.
    package struct Reading: Codable, Sendable {
        let occasion: Occasion
        /// The time at which the reading ended.
        let moment: Double
        private let lines: Lines

        package init(_ occasion: Occasion, at moment: Double, of journal: Data) throws {
            self.occasion = occasion
            self.moment = moment
            lines = try Lines(String(decoding: journal, as: UTF8.self))
        }

        var journal: LedgerJournal { lines.parsed }
    }

    /// A journal that is parsed once, and is saved as its text.
    private struct Lines: Codable {
        let text: String
        let parsed: LedgerJournal

        init(_ text: String) throws {
            self.text = text
            parsed = try LedgerJournal(parsing: Data(text.utf8))
        }
        init(from decoder: any Decoder) throws { try self.init(String(from: decoder)) }
        func encode(to encoder: any Encoder) throws { try text.encode(to: encoder) }
    }

    package var stores: [String] = []
    /// The stores whose clients write so rarely that a period without a write does not prove an outage.
    package var slowStores: Set<String> = []
    /// The allowed loss (RPO) that RECOVERY_MAP.md gives for the drill.
    package var budget: LossBudget?
    /// The seconds between two backups in production.
    package var backupInterval: Double?
    /// The longest time, in seconds, for which an applied change may stop a store from acknowledging writes.
    package var allowedOutage = 0.0
    /// For each store, the extra seconds that its client pauses between two writes because the lab's machines are slow.
    ///
    /// These seconds are subtracted from the store's outage.
    package var pauses: [String: Double] = [:]
    package var readings: [Reading] = []
}
