import Boundary
import Foundation
import Machines

/// One connection to a Unix socket that speaks a JSON value a line: QMP or the guest agent.
final class ControlConnection: Sendable {
    /// The byte that the guest agent sends before the answer to `guest-sync-delimited`.
    ///
    /// Anything before it on the line is the rest of an answer to an earlier connection.
    static let delimiter: UInt8 = 0xFF
    /// Deadlines fire on this queue, not in a task, so that a busy cooperative pool cannot delay them.
    private static let alarms = DispatchQueue(label: "control deadlines")

    /// The name of the other side in errors, such as `QMP of pi1`.
    let peer: String
    private let socket: LineSocket
    private let switchboard = Switchboard()

    /// Part of every request's id, so that a late answer to an earlier connection never matches a request of this one.
    private let session = String(UInt32.random(in: .min ... .max), radix: 36)

    private init(peer: String, socket: LineSocket) {
        self.peer = peer
        self.socket = socket
        socket.receive { [switchboard] line in
            let line = line.lastIndex(of: Self.delimiter).map { line[($0 + 1)...] } ?? line
            guard line.contains(where: { $0 > 0x20 }) else { return }
            if let message = try? JSONDecoder().decode(JSON.self, from: line) {
                switchboard.deliver(message)
            } else {
                switchboard.noteNonsense(bytes: line.count)
            }
        } ended: { [switchboard] in
            switchboard.lose($0)
        }
    }

    /// Connects, trying again until the socket is there and accepts.
    static func connect(
        to path: String, peer: String, deadline: Duration
    ) async throws -> ControlConnection {
        let started = ContinuousClock.now
        func failure(_ kind: ControlError.Kind, _ detail: String) -> ControlError {
            ControlError(
                kind: kind, peer: peer, operation: "connect to \(path)", elapsed: .now - started,
                detail: detail)
        }
        var pause = Duration.milliseconds(10)
        while true {
            do {
                // Connects to the socket that was checked, not to its path: root inside the sandbox could replace the
                // path with a link to one of the host's sockets.
                let socket = try SharedPath(path).hold()
                defer { withExtendedLifetime(socket) {} }
                return ControlConnection(peer: peer, socket: try LineSocket(connectingTo: socket.path))
            } catch {
                guard isNotYet(error) else { throw failure(.unreachable, "\(error)") }
                guard ContinuousClock.now - started < deadline else {
                    throw failure(.unreachable, "\(error); is its QEMU running?")
                }
                try await Task.sleep(for: pause)
                pause = min(pause * 2, .milliseconds(200))
            }
        }
    }

    /// Whether the socket does not exist or accept connections yet; a starting QEMU needs some milliseconds for that.
    private static func isNotYet(_ error: any Error) -> Bool {
        switch error {
        case BoundaryError.notShared(_, _, code: ENOENT): true
        case let error as LineSocket.Failure: [ENOENT, ECONNREFUSED, EAGAIN].contains(error.code)
        default: false
        }
    }

    /// An id that no other request has, on this connection or an earlier one to the same socket.
    func newID() -> String { "\(session)-\(switchboard.ticket())" }

    /// Sends a request, waits for the answer with the same id, and gives its `return`.
    func request(
        _ command: String, _ arguments: JSON, operation: String, deadline: Duration
    ) async throws -> JSON {
        let id = newID()
        let started = ContinuousClock.now
        let line = try Self.line(command, arguments, id: id)
        let answer = try await wait(operation: operation, deadline: deadline, sending: line) {
            $0["id"].string == id
        }
        let error = answer["error"]
        guard error == .null else {
            throw ControlError(
                kind: .refused(class: error["class"].string ?? "no class"), peer: peer, operation: operation,
                elapsed: .now - started, detail: error["desc"].string ?? "no description")
        }
        return answer["return"]
    }

    /// Sends a request without waiting; its answer is ignored.
    func send(_ command: String, _ arguments: JSON, id: String, prefix: [UInt8] = []) throws {
        socket.send(try prefix + Self.line(command, arguments, id: id))
    }

    /// Waits for a matching message: a future one, or the greeting, which may have arrived already.
    ///
    /// - Parameter line: Sent once the wait is registered, so that the answer cannot be missed.
    func wait(
        operation: String, deadline: Duration, sending line: [UInt8]? = nil,
        where matches: @escaping @Sendable (JSON) -> Bool
    ) async throws -> JSON {
        let started = ContinuousClock.now
        let ticket = switchboard.ticket()
        do {
            return try await switchboard.wait(ticket: ticket, matches: matches) {
                // Set only after the wait is registered, because an earlier alarm could find nothing to time out.
                Self.alarms.asyncAfter(deadline: .now() + deadline / .seconds(1)) { [weak switchboard] in
                    switchboard?.timeOut(ticket)
                }
                if let line { socket.send(line) }
            }
        } catch let failure as Switchboard.Failure {
            let (kind, detail): (ControlError.Kind, String) =
                switch failure {
                case .timedOut(let lastSeen): (.timedOut, lastSeen)
                case .lost(let reason): (.connectionLost, reason)
                }
            throw ControlError(
                kind: kind, peer: peer, operation: operation, elapsed: .now - started, detail: detail)
        }
    }

    /// Closes the connection; all pending waits fail.
    func close() {
        switchboard.lose("the harness closed the connection")
        socket.close()
    }

    private static func line(_ command: String, _ arguments: JSON, id: String) throws -> [UInt8] {
        let message: JSON = ["execute": .string(command), "arguments": arguments, "id": .string(id)]
        return try JSONEncoder().encode(message) + [UInt8(ascii: "\n")]
    }
}
