import Boundary
import Synchronization

/// The file `known_hosts` in a sandbox's folder of secrets, with one SSH host key for each machine.
package struct KnownHosts {
    private let path: SharedPath
    /// The lock for changes of the file; several machines may be replaced at once, and each adds a line.
    private static let change = Mutex(())

    /// Refers to the file `known_hosts` in `safe`, which is the path of the sandbox's folder of secrets.
    package init(in safe: String) { path = SharedPath("\(safe)/known_hosts") }

    /// Replaces the file with these lines, which must end in a newline; only the owner can read the file.
    package func write(_ lines: [String]) throws {
        try path.replace(with: Array(lines.sorted().joined().utf8))
    }

    /// Reads the lines of the file, each with its newline.
    package func lines() throws -> [String] { try path.text().split(separator: "\n").map { "\($0)\n" } }

    /// Replaces the line of one machine, or adds it if the machine has none.
    package func learn(_ line: String, of machine: String) throws {
        try Self.change.withLock { _ in
            // Each line begins with the name of its machine and a comma.
            let otherLines = try lines().filter { oldLine in !oldLine.hasPrefix("\(machine),") }
            try write(otherLines + [line])
        }
    }
}
