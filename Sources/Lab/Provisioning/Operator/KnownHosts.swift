import Boundary
import Synchronization

/// The file `known_hosts` in a sandbox's folder of secrets, with one SSH host key for each machine.
package struct KnownHosts {
    private let path: SharedPath
    /// Several machines may be replaced at once, and each adds a line.
    private static let fileLock = Mutex(())

    package init(in safe: String) { path = SharedPath("\(safe)/known_hosts") }

    /// Replaces the file with these lines, which must end in a newline; only the owner can read the file.
    package func write(_ lines: [String]) throws {
        try path.replace(with: Array(lines.sorted().joined().utf8))
    }

    /// Reads the lines of the file, each with its newline.
    package func lines() throws -> [String] { try path.text().split(separator: "\n").map { "\($0)\n" } }

    package func learn(_ line: String, of machine: String) throws {
        try Self.fileLock.withLock { _ in
            // Each line begins with the name of its machine and a comma.
            let otherLines = try lines().filter { oldLine in !oldLine.hasPrefix("\(machine),") }
            try write(otherLines + [line])
        }
    }
}
