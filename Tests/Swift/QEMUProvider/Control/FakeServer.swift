import Foundation
import Machines
import Testing

@testable import QEMUProvider

/// A fake server at a control socket, for behaviour that no real one shows on demand.
final class FakeServer: Sendable {
    /// Returns what to send back for a request: whole lines, or any other bytes.
    typealias Script = @Sendable (_ request: JSON) -> [[UInt8]]

    private let listener: Int32

    /// Sends the greeting to each client, then what the script returns; the answer `hangUp` closes the connection.
    init(at path: String, greeting: [UInt8] = [], script: @escaping Script) async throws {
        let listener = try LineSocket.open(path) { bind($0, $1, $2) }
        try #require(listen(listener, 8) == 0)
        self.listener = listener
        Thread.detachNewThread {
            defer { close(listener) }
            while case let client = accept(listener, nil, nil), client >= 0 {
                _ = fcntl(client, F_SETFD, FD_CLOEXEC)
                let socket = LineSocket(client)
                socket.send(greeting)
                socket.receive { line in
                    let line = line.drop { $0 == ControlConnection.delimiter }
                    guard let request = try? JSONDecoder().decode(JSON.self, from: line) else { return }
                    for answer in script(request) {
                        if answer == Self.hangUp { socket.close() } else { socket.send(answer) }
                    }
                } ended: { _ in
                }
            }
        }
    }

    deinit { shutdown(listener, Int32(SHUT_RDWR)) }

    /// A QMP server that sends the greeting, and an empty result wherever the script has no answer.
    static func qmp(
        at path: String,
        script: @escaping @Sendable (_ command: String, _ id: String) -> [String]? = { _, _ in nil }
    ) async throws -> FakeServer {
        try await FakeServer(at: path, greeting: line(#"{"QMP": {"version": {}, "capabilities": []}}"#)) {
            let id = $0["id"].string ?? ""
            return (script($0["execute"].string ?? "", id) ?? [#"{"return": {}, "id": "\#(id)"}"#]).map(line)
        }
    }

    static func line(_ text: String) -> [UInt8] { Array(text.utf8) + [0x0A] }

    /// The answer of a script that closes the connection.
    static let hangUp = line("hang up")
}
