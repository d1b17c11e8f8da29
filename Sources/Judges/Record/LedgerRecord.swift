package import Foundation
import Ledger
package import Runbooks

/// The clients' writes as they were read back, and what a case may lose of them.
package struct LedgerRecord: Codable, Sendable {
    package enum Occasion: String, Codable, Sendable {
        case recovered, booted
        /// The case has ended early, so only the stores that still answered were read.
        case broken
    }

    /// The clients' journal after one reading of the stores.
    package struct Reading: Codable, Sendable {
        let occasion: Occasion
        /// When it was over.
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
        let text: String, parsed: LedgerJournal

        init(_ text: String) throws {
            self.text = text
            parsed = try LedgerJournal(parsing: Data(text.utf8))
        }
        init(from decoder: any Decoder) throws { try self.init(String(from: decoder)) }
        func encode(to encoder: any Encoder) throws { try text.encode(to: encoder) }
    }

    package var stores: [String] = []
    /// The stores that are written to so seldom that their silence proves nothing.
    package var slowStores: Set<String> = []
    /// What RECOVERY_MAP.md allows a drill to lose.
    package var budget: LossBudget?
    /// Whether more than that may be lost; the section has to report that loss.
    package var mayExceedBudget = false
    /// How many seconds before the fault the last surviving write was made, as the section has reported it.
    package var reportedLoss: Double?
    /// The seconds between two backups in production.
    package var backupInterval: Double?
    /// For how many seconds an applied change may keep a store from acknowledging writes.
    package var allowedOutage = 0.0
    /// By store, the seconds of each such gap that do not count, since its client pauses longer on slow machines.
    package var pauses: [String: Double] = [:]
    package var readings: [Reading] = []
}
