import Foundation
package import Machines
import Synchronization

/// The progress and the error of the last attempt to build a lab on this host.
package final class BuildLog: Sendable {
    let path: String
    /// Nil once the attempt is over.
    private let lines = Mutex<[String]?>([])

    /// The log in a cache; the first line that is added replaces the last attempt's.
    package init(in cache: Cache) { path = "\(cache.root)/last-build.log" }

    /// What the last attempt has logged; nil if there was none.
    package var text: String? { try? String(contentsOfFile: path, encoding: .utf8) }

    /// Whether this attempt still runs, and has logged nothing.
    var isEmpty: Bool { lines.withLock { $0?.isEmpty == true } }

    /// Adds a line; the log is only an aid, so a failure to write it stops nothing.
    @Sendable func add(_ line: String) {
        lines.withLock { kept in
            guard var lines = kept else { return }
            // Of the lines that say that a step still runs, the last one is enough.
            if lines.last?.hasSuffix(" so far") == true { lines.removeLast() }
            // The rest of a "so far" line is dropped, because it may end in part of a secret, which cannot be redacted.
            lines = lines.suffix(2000) + [line.replacing(#/ so far; .*/#, with: " so far")]
            kept = lines
            try? (lines.joined(separator: "\n") + "\n").write(toFile: path, atomically: true, encoding: .utf8)
        }
    }

    /// Ends the attempt: the builder goes on reporting, but about restores.
    func close() { lines.withLock { $0 = nil } }
}
