import Boundary
package import DrillLab
import DrillManifest
import Foundation
import Subprocess

#if canImport(System)
    package import System
#else
    package import SystemPackage
#endif

/// Relays one connection from this host to a port in a sandbox, through the pipes of a command on the operator's side.
///
/// The socket itself is never passed into the sandbox. It belongs to the host's network, so a process that held it could
/// reconnect it to anything that the host reaches.
package struct Relay {
    let way: WayIn
    let address: String
    let port: UInt16

    package init(way: WayIn, address: String, port: UInt16) {
        self.way = way
        self.address = address
        self.port = port
    }

    /// Each direction has its own process, so that a client which has finished sending still gets all of the answer.
    private static let script = #"""
        exec 3<>"/dev/tcp/$0/$1" || exit
        socat -u STDIN FD:3,nodelay,shut-down <&0 >/dev/null 2>&1 &
        exec cat <&3 2>/dev/null
        """#

    /// Relays until the server has closed its end, the client is gone or the task is cancelled.
    ///
    /// - Throws: ``DrillError`` if the port could not be reached.
    package func carry(_ client: FileDescriptor) async throws {
        let request = try FileDescriptor.pipe()
        let response: (readEnd: FileDescriptor, writeEnd: FileDescriptor)
        do {
            response = try FileDescriptor.pipe()
        } catch {
            for end in [request.readEnd, request.writeEnd] { try? end.close() }
            throw error
        }
        async let sent: Void = onOwnThread {
            Self.copy(from: client, to: request.writeEnd)
            try? request.writeEnd.close()
        }
        async let received: Void = onOwnThread {
            Self.copy(from: response.readEnd, to: client)
            try? response.readEnd.close()
            // Also ends the read in the other direction.
            shutdown(client.rawValue, Int32(SHUT_RDWR))
        }
        let complaint = try await withTaskCancellationHandler {
            try await run(input: request.readEnd, output: response.writeEnd)
        } onCancel: {
            shutdown(client.rawValue, Int32(SHUT_RDWR))
        }
        _ = await (sent, received)
        // bash puts the script's name and line before the reason, so keep only the last part.
        if let reason = complaint?.components(separatedBy: ": ").last { throw DrillError(reason) }
    }

    /// Runs the script in the sandbox, and returns the last line of its standard error.
    private func run(input: FileDescriptor, output: FileDescriptor) async throws -> String? {
        let command = way.command(["bash", "-c", Self.script, address, "\(port)"], terminal: nil)
        var options = PlatformOptions()
        options.createSession = true
        // Give `ProcessLeader` time to kill the processes in the right order, so that none is left in the namespace.
        options.teardownSequence = [
            .send(signal: Signal(rawValue: 0), toProcessGroup: true, allowedDurationToNextStep: .seconds(5))
        ]
        return try await Subprocess.run(
            .path(FilePath(command[0])), arguments: Arguments(Array(command.dropFirst())),
            environment: CleanEnvironment.exactly(CleanEnvironment.values(), .whole),
            platformOptions: options,
            input: .fileDescriptor(input, closeAfterSpawningProcess: true),
            output: .fileDescriptor(output, closeAfterSpawningProcess: true), error: .sequence
        ) { execution in
            let leader = execution.processIdentifier.value
            return try await withTaskCancellationHandler {
                var said: [UInt8] = []
                for try await buffer in execution.standardError {
                    buffer.withUnsafeBytes { said += $0.prefix(4096 - said.count) }
                }
                return LastWords.of(String(decoding: said, as: UTF8.self))
            } onCancel: {
                ProcessLeader.kill(leader)
            }
        }.closureResult
    }

    /// Copies until the end of the source, or an error on either side.
    private static func copy(from source: FileDescriptor, to sink: FileDescriptor) {
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 16, alignment: 1)
        defer { buffer.deallocate() }
        while let count = try? source.read(into: buffer), count > 0 {
            guard (try? sink.writeAll(buffer[..<count])) != nil else { return }
        }
    }
}
