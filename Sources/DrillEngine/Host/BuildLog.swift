import Foundation
package import Machines
import Synchronization

/// The progress and the error of the last attempt to build a lab on this host.
package final class BuildLog: Sendable {
    let path: String
    /// The lines that this build has logged; nil after the log is closed.
    private let lines = Mutex<[String]?>([])

    /// Refers to the log in a cache; the log of the previous build stays until the first line is added.
    package init(in cache: Cache) { path = "\(cache.root)/last-build.log" }

    /// The content of the log file; nil if there is no such file.
    package var text: String? { try? String(contentsOfFile: path, encoding: .utf8) }

    /// Whether the log is still open and has no lines yet.
    var isEmpty: Bool { lines.withLock { $0?.isEmpty == true } }

    /// Adds a line; write errors are ignored, because the build does not depend on its log.
    @Sendable func add(_ line: String) {
        lines.withLock { kept in
            guard var lines = kept else { return }
            // A slow step repeatedly prints a line such as "… 2 min so far". The next line replaces such a line.
            if lines.last?.hasSuffix(" so far") == true { lines.removeLast() }
            // The text after "so far" is dropped. It may end in the middle of a secret, which cannot be redacted.
            let shortened = line.replacing(#/ so far; .*/#, with: " so far")
            lines = lines.suffix(2000) + [shortened]
            kept = lines
            let content = lines.joined(separator: "\n") + "\n"
            try? content.write(toFile: path, atomically: true, encoding: .utf8)
        }
    }

    /// Ignores all further lines, because the builder's later messages are about restores and not about the
    /// build.
    func close() { lines.withLock { $0 = nil } }
}
