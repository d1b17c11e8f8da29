package import Foundation

/// A journal, read back.
package struct JournalContents: Sendable, Equatable {
    /// The whole lines, in order.
    package let events: [JournalEvent]
    /// What follows the last whole line, left by a write that was cut off; nil if there is nothing.
    package let tornTail: String?
}

extension Journal {
    /// Reads a journal back.
    ///
    /// A last line without a line feed was cut off by a crash: it is left out and reported as `tornTail`. Any other
    /// line that is damaged or out of order makes the whole journal worthless.
    ///
    /// - Throws: ``EvidenceError`` with code `tornJournal` and the number of the damaged line.
    package static func read(_ url: URL) throws -> JournalContents {
        let data: Data
        do {
            data = try Data(contentsOf: url)
        } catch {
            throw EvidenceError(
                .unreadable, "cannot read the journal \(url.path): \(error.localizedDescription)")
        }
        return try read(data, path: url.path)
    }

    /// Reads a journal's content back; `path` is for messages.
    static func read(_ data: Data, path: String) throws -> JournalContents {
        var lines = data.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        let tail = lines.removeLast()
        let events = try lines.enumerated().map { try event($1, number: $0 + 1, of: path) }
        let torn = tail.isEmpty ? nil : String(decoding: tail, as: UTF8.self)
        return JournalContents(events: events, tornTail: torn)
    }

    private static func event(_ line: Data, number: Int, of path: String) throws -> JournalEvent {
        let event: JournalEvent
        do {
            event = try EvidenceJSON.decoder.decode(JournalEvent.self, from: line)
        } catch {
            throw EvidenceError(.tornJournal, "\(path):\(number): \(DecodingProblem.text(error))")
        }
        guard event.n == number else {
            throw EvidenceError(
                .tornJournal,
                "\(path):\(number): this line has the sequence number \(event.n); "
                    + "lines were removed or added")
        }
        return event
    }
}
