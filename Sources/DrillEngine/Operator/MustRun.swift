import DrillManifest
package import Machines

extension Machine {
    /// Runs a command that must succeed, as root through the machine's agent, and returns what it printed.
    ///
    /// - Parameter failing: The error's message if the command fails.
    /// - Throws: ``DrillError`` with what the command said, if its status is not 0.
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
    /// The lines that a command prints on each machine, as `pi1: line`.
    ///
    /// - Throws: ``DrillError`` if it fails on one of them.
    package func lines(
        of command: [String], deadline: Duration = .seconds(20), failing: String
    ) async throws -> Set<String> {
        let outputs = try await askEveryMachine { machine in
            try await machine.mustRun(command, deadline: deadline, failing: failing)
        }
        return Set(
            outputs.flatMap { name, text in text.split(separator: "\n").map { line in "\(name): \(line)" } })
    }
}
