import Foundation
import Machines
import Synchronization

/// The agent inside one guest, reached over its virtio-serial port, which needs no network and no keys.
///
/// After a boot or a restore, the channel may still hold old messages, so call ``sync(deadline:)`` first.
final class GuestAgent: Sendable {
    /// The machine's name: `pi1`.
    let machine: String
    let connection: ControlConnection
    private let isStartingCommand = Atomic(false)

    private init(machine: String, connection: ControlConnection) {
        self.machine = machine
        self.connection = connection
    }

    /// Connects to QEMU's end of the channel; the guest need not be up.
    static func connect(socket path: String, machine: String, deadline: Duration) async throws -> GuestAgent {
        let connection = try await ControlConnection.connect(
            to: path, peer: "guest agent of \(machine)", deadline: deadline)
        return GuestAgent(machine: machine, connection: connection)
    }

    /// Waits until the agent answers this connection, and no old answer is left in the channel.
    ///
    /// It asks repeatedly, since a guest that is booting or rebooting loses what was sent.
    func sync(deadline: Duration) async throws {
        let end = ContinuousClock.now + deadline
        var timeout = Duration.milliseconds(250)
        var asked: Set<String> = []
        while true {
            let id = connection.newID()
            asked.insert(id)
            // 0xFF resets the agent's parser, which may hold half a request of an earlier connection.
            try connection.send(
                "guest-sync-delimited", ["id": .int(Int.random(in: 1...Int(Int32.max)))], id: id,
                prefix: [ControlConnection.delimiter])
            do {
                // An answer to any earlier try will do as well.
                _ = try await connection.wait(
                    operation: "\(ControlError.synchronising), asked \(asked.count) times",
                    deadline: min(timeout, end - .now)
                ) { [asked] in asked.contains($0["id"].string ?? "") }
                return
            } catch let error as ControlError where error.kind == .timedOut {
                guard ContinuousClock.now < end else {
                    throw ControlError(
                        kind: .timedOut, peer: error.peer, operation: error.operation, elapsed: deadline,
                        detail: error.detail)
                }
                // A guest that has just booted answers all the earlier tries first, slowly if it is emulated. So the
                // next try waits longer.
                timeout = min(timeout * 2, .seconds(2))
            }
        }
    }

    /// Runs one command of the agent's protocol and gives its `return`.
    func execute(
        _ command: String, _ arguments: JSON = [:], operation: String? = nil, deadline: Duration
    ) async throws -> JSON {
        try await connection.request(
            command, arguments, operation: operation ?? command, deadline: deadline)
    }

    /// Sends a `guest-exec` after the one before it has been answered, or after five seconds.
    ///
    /// If several long requests arrive at once, the agent may never answer one of them.
    func start(_ arguments: JSON, operation: String, deadline: Duration) async throws -> JSON {
        let began = ContinuousClock.now
        var hasTurn = !isStartingCommand.exchange(true, ordering: .acquiring)
        while !hasTurn, .now - began < min(.seconds(5), deadline / 2) {
            try await Task.sleep(for: .milliseconds(5))
            hasTurn = !isStartingCommand.exchange(true, ordering: .acquiring)
        }
        defer { if hasTurn { isStartingCommand.store(false, ordering: .releasing) } }
        return try await execute(
            "guest-exec", arguments, operation: operation, deadline: deadline - (.now - began))
    }

    /// Closes the connection; the guest keeps running, and all pending waits fail.
    func close() { connection.close() }
}
