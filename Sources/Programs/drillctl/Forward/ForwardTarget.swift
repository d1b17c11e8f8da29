import ArgumentParser
import Basics

/// A port of a lab's machine to offer on this host, written `[LOCAL:]HOST:PORT` as for `ssh -L`.
struct ForwardTarget: Equatable, CustomStringConvertible {
    /// The port on this host; nil for the first free one of ``localPorts``.
    let localPort: UInt16?
    /// A machine's name, alias or address.
    let host: String
    let port: UInt16

    /// Reads a target.
    ///
    /// - Throws: `ValidationError` that says what is wrong with it.
    init(parsing text: String) throws {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        guard (2...3).contains(parts.count), parts[parts.count - 2].wholeMatch(of: /\w[\w.-]*/) != nil else {
            throw ValidationError("`\(text)` is neither HOST:PORT nor LOCAL:HOST:PORT.")
        }
        func port(_ digits: Substring) throws -> UInt16 {
            guard digits.allSatisfy(\.isNumber), let port = UInt16(digits), port > 0 else {
                throw ValidationError("`\(digits)` in `\(text)` is not a port from 1 to 65535.")
            }
            return port
        }
        localPort = try parts.count == 3 ? port(parts[0]) : nil
        host = parts[parts.count - 2].lowercased()
        self.port = try port(parts[parts.count - 1])
    }

    var description: String { "\(host):\(port)" }

    /// The ports of this host to try in turn; a port below 1024 needs root, so 443 becomes 8443.
    var localPorts: ClosedRange<UInt16> {
        if let localPort { return localPort...localPort }
        let first = port < 1024 ? port + 8000 : port
        return first...first + min(99, .max - first)
    }

    /// The target's address in the sandbox's network, looked up in `machines` by name or address.
    ///
    /// - Throws: ``DrillError`` if the target is not a machine of the lab.
    func address(among machines: [String: String]) throws -> String {
        guard let found = machines.first(where: { $0.key.lowercased() == host || $0.value == host }) else {
            throw DrillError(
                "\(host) is not a machine of the lab",
                lastSeen: machines.keys.sorted().joined(separator: ", "),
                next: "choose one of these")
        }
        return found.value
    }
}
