/// The input that the shell reads before it runs anything, with its lines in the runbook.
package struct Statement: Sendable {
    package let lines: ClosedRange<Int>
    /// How many of its commands have a status of their own; a pipeline or a list with `&&` has one.
    package let commandCount: Int
    /// Whether it shows something and its exit status is a part of that answer, as with `grep -v` or `vault status`.
    package let onlyShows: Bool

    /// The statements of a script that begins at a line.
    package static func all(in text: String, firstLine: Int) -> [Statement] {
        let script = ShellScript(text)
        return script.statements.map { statement in
            let calls = script.commands[statement.commands].flatMap(Call.all).filter { !$0.isWrapper }
            return Statement(
                lines: firstLine + statement.lines.lowerBound...firstLine + statement.lines.upperBound,
                commandCount: max(
                    1, script.commands[statement.commands].count { !$0.isInSubshell && !$0.isJoined }),
                onlyShows: calls.last?.answersByStatus == true && calls.allSatisfy(ReadOnlyCommands.reads))
        }
    }
}

extension Call {
    fileprivate var answersByStatus: Bool {
        name == "grep" ? hasFlag("v") && !hasFlag("q") : has("status") && !isKubectl
    }
}
