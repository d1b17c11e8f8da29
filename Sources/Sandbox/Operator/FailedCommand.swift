import Runbooks

/// A command that failed without ending its step.
package struct FailedCommand: Sendable, Hashable {
    /// Its line in the runbook.
    package var line: Int
    /// That line without its indentation; placeholders for secrets are still placeholders.
    package var command: String
    package var status: Int32
}

extension StepRecord {
    /// Fills in which commands failed, and whether any succeeded, from the notes among the step's output.
    mutating func account(for step: Step, block: Block, notes: [StatusNote]) {
        let lines = block.script.split(separator: "\n", omittingEmptySubsequences: false)
        let isFine = { (status: Int32) in status == 0 || step.expectedExits.contains(status) }
        let failures = notes.filter { !isFine($0.status) && $0.line != failedLine }
        var seen: Set<FailedCommand> = []
        failedCommands = failures.map { note in
            // A line outside this block belongs to a function that an earlier block defined.
            let offset = note.line - block.firstLine
            let text =
                lines.indices.contains(offset) ? lines[offset].drop(while: \.isWhitespace) : "a function"
            return FailedCommand(line: note.line, command: String(text), status: note.status)
        }.filter { seen.insert($0).inserted }
        guard failedLine == nil, let exit else { return }
        // No command has failed, so the exit status comes from the login.
        if failures.isEmpty, exit > 1, !isFine(exit), let login = step.logins.first?.block {
            failedCommands = [FailedCommand(line: login.firstLine, command: login.script, status: exit)]
            return
        }
        let statements = Statement.all(in: block.script, firstLine: block.firstLine)
        succeeded = statements.contains { statement in
            statement.commandCount > failures.count { statement.lines.contains($0.line) }
                || isFine(exit) && statement.lines == statements.last?.lines
        }
    }
}
