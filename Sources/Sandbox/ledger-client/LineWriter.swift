import Foundation
import Ledger
import Synchronization

/// The journal: standard output, one `write(2)` for each line.
final class LineWriter: Sendable {
    private let epoch: UInt64
    private let turn = Mutex(())

    init(epoch: UInt64) { self.epoch = epoch }

    /// Seconds since the case's start.
    private var now: Double {
        let time = Monotonic.nanoseconds
        return time >= epoch ? Double(time - epoch) / 1e9 : -Double(epoch - time) / 1e9
    }

    /// Writes a line; if `synced`, returns only when it is on the disk.
    ///
    /// If the journal cannot be written, the program ends, because a write that is not in the journal must not be sent.
    func put(
        _ event: LedgerLine.Event, store: String? = nil, number: Int? = nil, content: String? = nil,
        count: Int? = nil, prefix: String? = nil, detail: String? = nil, listing: [String: Double]? = nil,
        synced: Bool = false
    ) {
        let written = turn.withLock { _ in
            var line = LedgerLine(
                at: now, event: event, store: store, number: number, content: content,
                count: count, prefix: prefix, detail: detail.map { String($0.prefix(300)) })
            line.listing = listing
            guard let data = try? line.encoded() else { return false }
            return LineFile.append(data, to: STDOUT_FILENO) == 0
        }
        guard written, !synced || LineFile.bringToDisk(STDOUT_FILENO) == 0 else { _exit(74) }
    }
}
