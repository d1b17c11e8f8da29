package import Foundation

/// One line of the ledger's journal, which is a file of JSON lines.
///
/// Which fields a line has depends on its event; ``LedgerJournal`` says which and refuses a line without them.
package struct LedgerLine: Sendable, Codable, Equatable {
    /// What happened.
    package enum Event: String, Sendable, Codable {
        /// The client began to write or to read (`detail`), for writes of this `prefix`.
        case began
        /// Write `number` of `store` is about to be sent; this line is on the disk before that.
        case sent
        /// The store confirmed that it has the write.
        case acknowledged
        /// The store said no, or could not be reached at all: it cannot have the write.
        case refused
        /// No answer came: the store may have the write or not.
        case unknown
        /// The store has something under `number`, with this `content`.
        ///
        /// Number 0 stands for something that no client wrote; `detail` is its name.
        case found
        /// The store's reading is complete; `count` is the number of its `found` lines.
        case read
        /// The store could not be read to its end; `detail` says why.
        case unreadable
        /// The store says that data in it is damaged, and does not give it out; `detail` says what.
        case damaged
        /// Anything that a person should know.
        case note
    }

    /// Seconds since the case's start, on the monotonic clock.
    package var at: Double
    /// What happened.
    package var event: Event
    /// The store, such as `postgres`.
    package var store: String?
    /// The write's number in its store, from 1.
    package var number: Int?
    /// What was found.
    package var content: String?
    /// How many things were found.
    package var count: Int?
    /// The prefix from which, with the store and the number, the content of each write is derived.
    package var prefix: String?
    /// Words for a person; never a secret.
    package var detail: String?
    /// On `began`: by store, the seconds that its backup may take to list its files.
    ///
    /// A backup of a store that is not listed is a snapshot of one moment. Older journals lack this field.
    package var listing: [String: Double]?

    /// Makes a line; the time is kept to the microsecond.
    package init(
        at: Double, event: Event, store: String? = nil, number: Int? = nil, content: String? = nil,
        count: Int? = nil, prefix: String? = nil, detail: String? = nil
    ) {
        self.at = (at * 1e6).rounded() / 1e6
        self.event = event
        self.store = store
        self.number = number
        self.content = content
        self.count = count
        self.prefix = prefix
        self.detail = detail
    }

    /// The line as it is written to the file, with its newline.
    package func encoded() throws -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return try encoder.encode(self) + Data([UInt8(ascii: "\n")])
    }
}
