import Foundation
package import Machines
import Synchronization

/// The progress and the error of the last attempt to build a lab on this host.
package final class BuildLog: Sendable {
    package let path: String
    /// The lines that this build has logged; nil after the log is closed.
    private let lines = Mutex<[String]?>([])

    /// The file keeps the log of the previous build until the first new line is added.
    package init(in cache: Cache) { path = "\(cache.root)/last-build.log" }

    package var text: String? { try? String(contentsOfFile: path, encoding: .utf8) }

    var isEmpty: Bool { lines.withLock { $0?.isEmpty == true } }

    /// Adds a line; write errors are ignored, because the build does not depend on its log.
    @Sendable func add(_ line: String) {
        lines.withLock { storedLines in
            guard var lines = storedLines else { return }
            // A slow step repeatedly prints a line such as "… 2 min so far". Whatever comes next replaces that line.
            if lines.last?.hasSuffix(" so far") == true { lines.removeLast() }
            // A progress line may end in `so far; <latest output>`. Drop that output: it may be cut off in the middle
            // of a secret, and half a secret is not recognized and hidden.
            let shortened = line.replacing(#/ so far; .*/#, with: " so far")
            lines = lines.suffix(2000) + [shortened]
            storedLines = lines
            let content = lines.joined(separator: "\n") + "\n"
            try? content.write(toFile: path, atomically: true, encoding: .utf8)
        }
    }

    /// Ignores further lines, because the builder also logs each sandbox that it starts after the build.
    func close() { lines.withLock { $0 = nil } }
}
