public import Boundary
import DrillManifest
public import Machines

/// Runs the commands of probes, faults and provisioners inside a sandbox.
public struct Testbed: Sendable {
    /// How a command ended.
    public struct Output: Sendable {
        /// Its exit status.
        public let exit: Int
        /// Its standard output.
        public let stdout: String
        /// Its standard error.
        public let stderr: String

        /// Its last line that is not blank, from standard error if it failed; nil if it printed nothing.
        ///
        /// For a playbook that failed it is the failed task.
        public var lastLine: String? {
            (exit == 0 ? nil : FailedTask.of(stdout) ?? LastWords.of(stderr)) ?? LastWords.of(stdout)
        }
    }

    /// The machines.
    public let sandbox: Sandbox
    /// The operator's side.
    public let root: OperatorRoot
    /// The folder on the operator's side in which commands start.
    public let workingFolder: String
    /// The factor by which timeouts are stretched, because these machines are that much slower.
    public let slowdown: Int

    /// Describes where commands run; see the properties.
    public init(sandbox: Sandbox, root: OperatorRoot, workingFolder: String, slowdown: Int) {
        self.sandbox = sandbox
        self.root = root
        self.workingFolder = workingFolder
        self.slowdown = slowdown
    }

    /// The same with other mounts or variables on the operator's side.
    package func with(_ change: (inout OperatorRoot) -> Void) -> Testbed {
        var root = root
        change(&root)
        return Testbed(sandbox: sandbox, root: root, workingFolder: workingFolder, slowdown: slowdown)
    }

    /// Runs a program on the operator's side, or as root on a machine; a non-zero exit is a result.
    ///
    /// - Parameter timeout: Its limit, which is stretched by ``slowdown``.
    public func run(
        _ command: [String], on machine: String? = nil, input: String? = nil, timeout: Duration = .seconds(15)
    ) async throws -> Output {
        if let machine {
            let result = try await sandbox.machine(machine)
                .run(command, input: input, deadline: timeout * slowdown)
            return Output(exit: Int(result.exit), stdout: result.stdout, stderr: result.stderr)
        }
        let start = ["/bin/sh", "-c", #"umask 077; cd "$0" && exec "$@""#, workingFolder]
        do {
            let result = try await HostCommand.run(
                sandbox.namespace.operatorCommand(root, start + command),
                input: input.map { Array($0.utf8) }, deadline: timeout * slowdown, outputLimit: 16 << 20)
            return Output(exit: Int(result.exit), stdout: result.text, stderr: result.errorText)
        } catch BoundaryError.deadline(_, let after, let partial) {
            // The error would quote the way into the sandbox, not the command.
            var error = DrillError(
                "\(command[0]) did not end within \(after.inWords)", lastSeen: partial.lastWords)
            error.isTimeout = true
            throw error
        }
    }

    /// Runs a program that must succeed, and returns its standard output.
    ///
    /// - Throws: ``NotYet`` with its last line, so that a probe can pass it on as what was seen.
    @discardableResult
    public func output(
        of command: [String], on machine: String? = nil, input: String? = nil,
        timeout: Duration = .seconds(15)
    ) async throws -> String {
        let output = try await run(command, on: machine, input: input, timeout: timeout)
        guard output.exit == 0 else {
            throw NotYet(output.lastLine ?? "\(command[0]) exited with \(output.exit)")
        }
        return output.stdout
    }
}
