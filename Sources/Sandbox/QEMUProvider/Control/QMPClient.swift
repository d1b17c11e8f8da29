import Machines

/// The control of one QEMU: its machine protocol (QMP) over a Unix socket.
///
/// QEMU serves one client per socket at a time; a second one waits in vain for the greeting.
final class QMPClient: Sendable {
    private let connection: ControlConnection

    private init(connection: ControlConnection) { self.connection = connection }

    /// Connects, waits for the greeting and leaves the negotiation mode.
    ///
    /// - Parameters:
    ///   - path: The socket; waited for if it is not there yet.
    ///   - machine: The machine's name, for errors.
    ///   - deadline: For all of it together.
    static func connect(socket path: String, machine: String, deadline: Duration) async throws -> QMPClient {
        let end = ContinuousClock.now + deadline
        let connection = try await ControlConnection.connect(
            to: path, peer: "QMP of \(machine)", deadline: deadline)
        do {
            _ = try await connection.wait(
                operation: "greeting (is another client connected?)", deadline: end - .now
            ) { $0["QMP"] != .null }
            _ = try await connection.request(
                "qmp_capabilities", [:], operation: "qmp_capabilities", deadline: end - .now)
            return QMPClient(connection: connection)
        } catch {
            connection.close()
            throw error
        }
    }

    /// Runs one command and gives its `return`.
    ///
    /// - Throws: `ControlError`; if QEMU refuses the command, of kind `refused` with QEMU's class and description.
    @discardableResult
    func execute(
        _ command: String, _ arguments: JSON = [:], deadline: Duration = .seconds(30)
    ) async throws -> JSON {
        try await connection.request(command, arguments, operation: command, deadline: deadline)
    }

    /// Closes the connection; QEMU keeps running, and all pending waits fail.
    func close() { connection.close() }
}
