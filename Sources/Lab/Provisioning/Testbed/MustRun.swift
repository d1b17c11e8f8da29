import DrillManifest
package import Machines

extension Machine {
    /// Runs a command that must succeed, as root on this machine, and returns its standard output.
    ///
    /// - Throws: ``DrillError`` with the message `failing` and the command's error output, if its exit status is not 0.
    @discardableResult
    package func mustRun(
        _ command: [String], input: String? = nil, deadline: Duration = .seconds(20), failing: String
    ) async throws -> String {
        let ended = try await run(command, input: input, deadline: deadline)
        guard ended.exit == 0 else { throw DrillError("\(name): \(failing)", lastSeen: ended.stderr) }
        return ended.stdout
    }
}

extension Sandbox {
    /// Runs a command on every machine, and returns the printed lines with the machine's name, as in `pi1: line`.
    ///
    /// - Throws: ``DrillError`` if the command fails on any machine.
    package func lines(
        of command: [String], deadline: Duration = .seconds(20), failing: String
    ) async throws -> Set<String> {
        let outputs = try await askEveryMachine { machine in
            try await machine.mustRun(command, deadline: deadline, failing: failing)
        }
        var lines: Set<String> = []
        for (name, text) in outputs {
            for line in text.split(separator: "\n") { lines.insert("\(name): \(line)") }
        }
        return lines
    }
}
