package import Basics
package import Foundation
import Ledger
import Synchronization

/// The journal of one case: a file that grows by one line of JSON for each event, as it happens.
///
/// Each line is written whole with one `write(2)`, so a killed process loses nothing that was recorded. The lines that
/// decide the verdict (inject, confirmed, whole, ledger, verdict) are also flushed with `fdatasync`, to survive a power
/// cut of the host. The others are not, because a flush takes milliseconds and many lines are written each second.
/// What a step or a program has printed goes to the local log instead. It is safe for concurrent use.
package final class Journal: Sendable {
    /// The file.
    package let url: URL

    let local: LocalFiles
    private let descriptor: Int32
    private let secrets: Mutex<Redactor>
    private let clockStart = ContinuousClock.now
    private let state: Mutex<State>

    private struct State {
        var lines = 0
        var bytes: off_t = 0
    }

    /// Creates a new journal; an existing file is an error, because the lines of two writers would mix.
    package convenience init(creating url: URL, redactor: Redactor) throws {
        let descriptor = open(url.path, O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, 0o644)
        guard descriptor >= 0 else { throw EvidenceError.system("begin the journal", url.path, errno: errno) }
        self.init(descriptor: descriptor, url: url, redactor: redactor)
    }

    /// Writes to an open file, which the journal closes when it is released.
    init(descriptor: Int32, url: URL, redactor: Redactor) {
        self.descriptor = descriptor
        self.url = url
        local = LocalFiles(ofCase: url.deletingLastPathComponent())
        secrets = Mutex(redactor)
        state = Mutex(State())
    }

    deinit { close(descriptor) }

    package var redactor: Redactor { secrets.withLock { $0 } }

    /// Redacts these secrets too from now on.
    package func learn(_ more: [String: String]) throws { try secrets.withLock { $0 = try $0.adding(more) } }

    /// Cleans a text for the terminal of this journal's secrets and of anything that looks like a secret.
    package func redact(_ text: String) -> String { redactor.redact(text).withoutSecrets }

    func log(_ output: String, titled title: String) {
        local.append(redact(output.withoutQuoteMarks), titled: redact(title.withoutControls))
    }

    /// The time since the journal began, from which each event's `at` is taken.
    package var elapsed: Duration { ContinuousClock.now - clockStart }

    /// Writes one line and returns the event with its number and times, as recorded but not redacted.
    ///
    /// If the line cannot be written whole, what was written of it is removed again, and an error is thrown.
    @discardableResult
    package func record(_ entry: JournalEntry) throws -> JournalEvent {
        if let (title, text) = entry.output { log(text, titled: title) }
        guard let kept = entry.withoutOutput else {
            return JournalEvent(n: state.withLock(\.lines), t: .now, at: elapsed.seconds, entry: entry)
        }
        let payload = try redactor.evidence(of: kept.payload)
        guard case .object(var fields) = payload else { preconditionFailure("payloads are JSON objects") }
        let event = try state.withLock { state in
            // Time and number are taken together, so that time never runs backwards down the file.
            let event = JournalEvent(
                n: state.lines + 1, t: .now, at: elapsed.seconds, entry: entry)
            fields["n"] = .integer(Int64(event.n))
            fields["t"] = .string(event.t.description)
            fields["at"] = .number(event.at)
            fields["kind"] = .string(entry.kind.rawValue)
            let line = try EvidenceJSON.line.encode(fields) + Data([UInt8(ascii: "\n")])
            try append(line, after: state.bytes)
            state.bytes += off_t(line.count)
            state.lines += 1
            return event
        }
        if entry.isImportant { try bringToDisk() }
        return event
    }

    private func append(_ line: Data, after end: off_t) throws {
        let failure = LineFile.append(line, to: descriptor)
        guard failure != 0 else { return }
        // A torn line in the middle would make the rest unreadable.
        ftruncate(descriptor, end)
        throw EvidenceError.system("write to the journal", url.path, errno: failure)
    }

    private func bringToDisk() throws {
        let failure = LineFile.bringToDisk(descriptor)
        guard failure != 0 else { return }
        throw EvidenceError.system("flush to disk", url.path, errno: failure)
    }
}
