package import Foundation

/// The contents of a journal: for each store its writes and its readings.
package struct LedgerJournal: Sendable, Equatable {
    /// What one store was sent and what was read back.
    package struct Store: Sendable, Equatable {
        /// The writes.
        package var history = WriteHistory()
        /// The readings, oldest first.
        package var readings: [Reading] = []
        /// Why the last write that got an answer was not acknowledged; nil when it was, or when no reason is known.
        package var lastError: String?
    }

    /// The prefix that contents are derived from; empty when nothing began.
    package private(set) var prefix = ""
    /// The stores by name.
    package private(set) var stores: [String: Store] = [:]
    /// The client's messages for a person.
    package private(set) var notes: [String] = []
    /// Whether the last line was cut off, by a killed client or a full disk; it is then ignored.
    package private(set) var isTorn = false
    /// By store, the seconds that a backup may take to list its files; the default is for stored journals that lack it.
    private var listing = ["volume": 5.0]

    /// Reads a journal from its bytes.
    ///
    /// - Throws: `LedgerError` for any line that is not one of a ledger or contradicts an earlier one. Only a last line
    ///   that was cut off is accepted.
    package init(parsing data: Data) throws {
        var reader = LedgerReader()
        let decoder = JSONDecoder()
        let lines = data.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        // After the last newline there is nothing, or the line that was being written when the client died.
        for (index, bytes) in lines.enumerated() where !(index == lines.count - 1 && bytes.isEmpty) {
            guard let line = try? decoder.decode(LedgerLine.self, from: Data(bytes)) else {
                guard index == lines.count - 1 else {
                    let text = String(decoding: bytes.prefix(80), as: UTF8.self)
                    throw LedgerError(line: index + 1, problem: "it is not a valid ledger line: \(text)")
                }
                isTorn = true
                break
            }
            do {
                try reader.take(line)
            } catch let error as LedgerReader.Contradiction {
                throw LedgerError(line: index + 1, problem: error.words)
            }
        }
        reader.end()
        prefix = reader.prefix
        stores = reader.stores
        notes = reader.notes
        listing = reader.listing ?? listing
    }

    /// Reads a journal from a file.
    ///
    /// - Throws: `LedgerError` if the file cannot be read, or as ``init(parsing:)`` does.
    package init(contentsOf path: String) throws {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw LedgerError(problem: "\(path) cannot be read")
        }
        try self.init(parsing: data)
    }

    /// The account of each store, by name.
    ///
    /// - Parameters:
    ///   - injection: Seconds from the start of the case to the fault, if there was one.
    ///   - conceding: By store, the seconds since the start of the case whose writes its backups may lack.
    package func accounts(
        since injection: Double? = nil, conceding windows: [String: ClosedRange<Double>] = [:]
    ) -> [LedgerAccount] {
        stores.sorted { $0.key < $1.key }.map { name, store in
            let judgement = LedgerJudgement(
                store.history, readings: store.readings, conceding: windows[name],
                listing: listing[name] ?? 0
            ) { LedgerContent.of(store: name, prefix: prefix, number: $0) }
            let oldestLost = store.history.writes.filter { judgement.lost.contains($0.number) }.map(\.ended)
                .min()
            return LedgerAccount(
                store: name, judgement: judgement,
                outage: injection.flatMap(store.history.outage),
                longestGap: store.history.longestGap(since: injection ?? 0),
                recoveryPoint: oldestLost.map { max(0, (injection ?? 0) - $0) })
        }
    }
}
