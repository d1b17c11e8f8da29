import Subprocess
import Synchronization

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif
#if canImport(System)
    import System
#else
    import SystemPackage
#endif

/// Runs programs with a clean environment, a deadline and bounded output.
///
/// Each program leads its own process group. The whole group is killed at the deadline, or when the calling task is
/// cancelled.
package enum HostCommand {
    /// Runs a program of the host (image building, cache upkeep) to its end.
    ///
    /// - Parameters:
    ///   - command: The absolute path or a name on the made PATH, and its arguments; no secrets, since others
    ///     can read them.
    ///   - environment: Variables on top of `CleanEnvironment`.
    ///   - input: Its standard input; nil is end of file at once.
    ///   - deadline: After this the whole process group is killed.
    ///   - outputLimit: Bytes kept of each of the two streams; the rest is read and thrown away.
    /// - Throws: `BoundaryError.notStarted`, `BoundaryError.deadline`, or `CancellationError`.
    package static func run(
        _ command: [String], environment: [String: String] = [:], input: [UInt8]? = nil,
        deadline: Duration, outputLimit: Int = 1 << 20
    ) async throws -> CommandResult {
        try await run(
            command, title: command, environment: environment, input: input, deadline: deadline,
            outputLimit: outputLimit)
    }

    /// Runs a command that may begin by entering a namespace; errors quote `title`, the command without that prefix.
    static func run(
        _ command: [String], title: [String], environment: [String: String], input: [UInt8]?,
        deadline: Duration, outputLimit: Int, wall: Wall = .whole
    ) async throws -> CommandResult {
        // An argument may be a whole script, so errors quote only the first line.
        let title = String(title.joined(separator: " ").prefix { !$0.isNewline }.prefix(200))
        ignoreBrokenPipes()
        let clock = ContinuousClock()
        let start = clock.now
        let finished = Mutex<CommandResult?>(nil)
        let group = RunningGroup()
        let inTime: Void? = try await withDeadline(deadline) {
            do {
                defer { group.ended() }
                let result = try await withTaskCancellationHandler {
                    try await Subprocess.run(
                        configuration(command, environment, wall: wall), input: .inputWriter,
                        output: .sequence,
                        error: .sequence
                    ) { execution in
                        group.began(execution.processIdentifier.value)
                        return try await exchange(execution, input: input, limit: outputLimit)
                    }
                } onCancel: {
                    group.kill()
                }
                let (stdout, stderr) = result.closureResult
                let said = CommandResult(
                    exit: result.terminationStatus.shellStatus, stdout: stdout, stderr: stderr,
                    seconds: (clock.now - start) / .seconds(1))
                finished.withLock { $0 = said }
            } catch let error as SubprocessError {
                throw BoundaryError.notStarted(command: title, reason: "\(error)")
            }
        }
        try Task.checkCancellation()
        guard let result = finished.withLock(\.self) else { throw CancellationError() }
        if inTime == nil {
            throw BoundaryError.deadline(
                command: title, after: deadline, partial: result)
        }
        return result
    }

    /// How to start a command with a clean environment, in a session of its own.
    ///
    /// The command leads its process group and has no terminal. So nothing that it starts can write to the screen of the
    /// person who runs the harness, or type into that person's shell (ioctl_tty(2), TIOCSTI).
    static func configuration(
        _ command: [String], _ environment: [String: String], grace: Duration = .seconds(5),
        wall: Wall = .whole
    ) -> Configuration {
        let command = wall.starting(command)
        var options = PlatformOptions()
        if wall.has(.terminal) { options.createSession = true } else { options.processGroupID = 0 }
        // When a task is cancelled, the library would kill the leader first, which is the wrong order (see
        // `ProcessLeader`). Signal 0 does nothing: this step only gives our own kill time to work before the library
        // steps in.
        options.teardownSequence = [
            .send(signal: Signal(rawValue: 0), toProcessGroup: true, allowedDurationToNextStep: grace)
        ]
        let name = command.first ?? ""
        return Configuration(
            executable: name.contains("/") ? .path(FilePath(name)) : .name(name),
            arguments: Arguments(Array(command.dropFirst())),
            environment: CleanEnvironment.exactly(CleanEnvironment.values(environment), wall),
            platformOptions: options)
    }

    /// Ignores SIGPIPE: if a process closes its input early, writing to it must fail, not end the whole test run.
    static func ignoreBrokenPipes() { _ = brokenPipesIgnored }

    private static let brokenPipesIgnored: Bool = signal(SIGPIPE, SIG_IGN) != nil
}

extension TerminationStatus {
    /// The status as a shell gives it: 128 plus the signal's number when a signal ended the process.
    var shellStatus: Int32 {
        switch self {
        case .exited(let code): code
        case .signaled(let signal): 128 + signal
        }
    }
}
