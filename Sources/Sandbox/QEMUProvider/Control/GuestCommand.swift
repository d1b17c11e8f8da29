import Boundary
import Foundation
import Machines

extension GuestAgent {
    /// Runs a command as root in the guest and waits for its end.
    ///
    /// The agent does not report when a command ends, so it is polled: first after 20 ms, then less often, down to
    /// twice a second. A short command returns quickly, and a long one costs an emulated guest little.
    ///
    /// - Parameters:
    ///   - command: The program, searched in the usual PATH, and its arguments; no secrets in them.
    ///   - input: Its standard input; nil leaves it empty.
    ///   - deadline: When it passes, or the task is cancelled, the command is killed in the guest with all of its
    ///     process group.
    func run(
        _ command: [String], input: String? = nil, deadline: Duration
    ) async throws -> GuestCommandResult {
        let started = ContinuousClock.now
        let end = started + deadline
        let operation = command.joined(separator: " ")
        // `timeout` runs the command in a process group of its own. If this process dies, it also ends the command, a
        // few seconds after the deadline. It exits with the command's status, or 127 if there is no such program.
        let seconds = Int((deadline / .seconds(1)).rounded(.up)) + 5
        let timed = ["-k", "2", "\(seconds)"] + command
        var arguments: [String: JSON] = [
            "path": "timeout",
            "arg": .array(timed.map { .string($0) }),
            "env": .array(CleanEnvironment.inMachine.sorted(by: <).map { .string("\($0)=\($1)") }),
            "capture-output": true,
        ]
        if let input { arguments["input-data"] = .string(Data(input.utf8).base64EncodedString()) }
        let answer = try await start(.object(arguments), operation: operation, deadline: deadline)
        let pid = answer["pid"]
        do {
            var pause = Duration.milliseconds(20)
            while true {
                let left = end - .now
                guard left > .zero else {
                    throw ControlError(
                        kind: .timedOut, peer: connection.peer, operation: operation,
                        elapsed: .now - started, detail: "it was still running in the guest, and was killed")
                }
                try await Task.sleep(for: min(pause, left))
                pause = min(pause * 2, .milliseconds(500))
                let status = try await execute(
                    "guest-exec-status", ["pid": pid], operation: operation, deadline: max(left, pause))
                if status["exited"].bool == true {
                    return try result(of: command, status, after: .now - started)
                }
            }
        } catch {
            if let pid = pid.int { kill(pid) }
            throw error
        }
    }

    /// Tells the guest's systemd to switch the machine off, after which QEMU ends.
    ///
    /// The agent's own `guest-shutdown` is of no use: it needs logind, which a trimmed image does not have, and it
    /// never answers when it succeeds.
    func shutDown() async throws {
        do {
            let told = try await run(["systemctl", "--no-block", "poweroff"], deadline: .seconds(20))
            guard told.exit == 0 else {
                throw MachineError(
                    "\(machine): systemctl poweroff exited \(told.exit)", lastSeen: told.stderr)
            }
        } catch let error as ControlError where [.timedOut, .connectionLost].contains(error.kind) {
            // The shutdown stops the agent too, perhaps before it could answer.
        }
    }

    /// The result of a command that has ended.
    ///
    /// - Throws: `ControlError` if the agent cut its output off, since half of it could mislead whoever parses it.
    private func result(
        of command: [String], _ status: JSON, after elapsed: Duration
    ) throws -> GuestCommandResult {
        guard status["out-truncated"].bool != true, status["err-truncated"].bool != true else {
            throw ControlError(
                kind: .malformed, peer: connection.peer, operation: command.joined(separator: " "),
                elapsed: elapsed, detail: "it wrote more than the 16 MiB that the agent keeps")
        }
        func text(_ key: String) -> String {
            let bytes = Data(base64Encoded: status[key].string ?? "") ?? Data()
            return String(decoding: bytes, as: UTF8.self)
        }
        return GuestCommandResult(
            exit: status["exitcode"].int ?? 128 + (status["signal"].int ?? 0),
            stdout: text("out-data"), stderr: text("err-data"))
    }

    /// Kills an abandoned command with its process group, without waiting for an answer.
    private func kill(_ pid: Int) {
        try? connection.send(
            "guest-exec", ["path": "kill", "arg": ["-KILL", "--", .string("-\(pid)")]],
            id: connection.newID())
    }
}
