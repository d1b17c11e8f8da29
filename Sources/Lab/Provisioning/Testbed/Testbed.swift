package import Boundary
import DrillManifest
package import Machines

/// Runs commands inside a sandbox, for the code that builds the lab, checks its health, or injects a fault.
package struct Testbed: Sendable {
    /// The result of a command.
    package struct Output: Sendable {
        /// The command's exit status.
        package let exit: Int
        /// The command's standard output.
        package let stdout: String
        /// The command's standard error.
        package let stderr: String

        /// The last line of output that is not blank; nil if the command printed nothing.
        ///
        /// If the command failed, the line is taken from standard error, unless that is empty. If an Ansible playbook
        /// failed, the result is a description of the failed task instead.
        package var lastLine: String? {
            guard exit != 0 else { return LastWords.of(stdout) }
            return FailedTask.of(stdout) ?? LastWords.of(stderr) ?? LastWords.of(stdout)
        }
    }

    /// The sandbox with the lab's machines.
    package let sandbox: Sandbox
    /// The file system and environment of the operator's side, which takes the place of the user's laptop.
    package let root: OperatorRoot
    /// The folder on the operator's side in which commands start.
    package let workingFolder: String
    /// The factor by which timeouts are multiplied, because the machines may be that much slower than real ones.
    package let slowdown: Int

    /// Creates a testbed that runs commands in this sandbox.
    package init(sandbox: Sandbox, root: OperatorRoot, workingFolder: String, slowdown: Int) {
        self.sandbox = sandbox
        self.root = root
        self.workingFolder = workingFolder
        self.slowdown = slowdown
    }

    package func with(_ change: (inout OperatorRoot) -> Void) -> Testbed {
        var root = root
        change(&root)
        return Testbed(sandbox: sandbox, root: root, workingFolder: workingFolder, slowdown: slowdown)
    }

    /// Runs a program as root on a machine, or on the operator's side if `machine` is nil.
    ///
    /// A non-zero exit status is returned, and is not thrown as an error.
    ///
    /// - Parameter timeout: The time limit, which is multiplied by ``slowdown``.
    package func run(
        _ command: [String], on machine: String? = nil, input: String? = nil, timeout: Duration = .seconds(15)
    ) async throws -> Output {
        guard let machine else { return try await runAsOperator(command, input: input, timeout: timeout) }
        let result = try await sandbox.machine(machine).run(
            command, input: input, deadline: timeout * slowdown)
        return Output(exit: Int(result.exit), stdout: result.stdout, stderr: result.stderr)
    }

    private func runAsOperator(_ command: [String], input: String?, timeout: Duration) async throws -> Output
    {
        // This shell makes new files private, changes to the working folder, and then starts the command.
        let start = ["/bin/sh", "-c", #"umask 077; cd "$0" && exec "$@""#, workingFolder]
        let commandOnHost = sandbox.namespace.operatorCommand(root, start + command)
        let inputBytes = input.map { Array($0.utf8) }
        let mebibyte = 1 << 20
        do {
            let result = try await HostCommand.run(
                commandOnHost, input: inputBytes, deadline: timeout * slowdown, outputLimit: 16 * mebibyte)
            return Output(exit: Int(result.exit), stdout: result.text, stderr: result.errorText)
        } catch BoundaryError.deadline(_, let after, let partial) {
            // The original error names the wrapper program that enters the sandbox. The new error names the command.
            var error = DrillError(
                "\(command[0]) did not end within \(after.inWords)", lastSeen: partial.lastWords)
            error.isTimeout = true
            throw error
        }
    }

    /// Runs a program that must succeed, and returns its standard output.
    ///
    /// - Throws: ``NotYet`` with the program's last line of output, which a probe can report as its result.
    @discardableResult
    package func output(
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

extension Provider {
    /// The factor by which the timeouts of a manifest are multiplied.
    ///
    /// VMs get more time, because an emulated VM takes minutes to boot.
    package var slowdown: Int { capabilities.contains(.ownKernel) ? 10 : 1 }
}
