import Basics
import Boundary
import Runbooks

/// Why a step failed, and at which Markdown line.
struct StepFailure: Sendable, Equatable {
    var line: Int
    var facts: [String]

    var reason: String { facts.joined(separator: "; ").withoutQuoteMarks }

    private func adding(_ fact: String?) -> Self {
        StepFailure(line: line, facts: facts + [fact].compactMap(\.self))
    }

    /// Judges the result of a step; nil means success.
    ///
    /// - Parameter turn: The human's turn, whose unanswered prompt explains a deadline.
    static func of(_ step: ShellStep, _ result: ShellStepResult, turn: HumanTurn?) -> StepFailure? {
        guard var failure = judged(step, result, turn: turn) else { return nil }
        if let rule = WallRule.named(by: said(result, turn)), telling.contains(rule) {
            failure.facts.append(rule.hint)
        }
        return failure
    }

    /// The isolation rules that a step's output points to reliably.
    ///
    /// An error message that fits one of the other rules may also have a cause in a guest.
    private static let telling: Set<WallRule> = [.network, .names, .environment, .terminal]

    /// What the step said, without what bash says about the driver's own lines.
    ///
    /// When a pipeline's first command ends the shell with an unset variable, bash may add `.driver: line 25: wait_for: No
    /// record of process 40`.
    static func said(_ result: ShellStepResult, _ turn: HumanTurn?) -> String {
        (turn == nil ? result.stderr.text : result.terminal.text)
            .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
            .filter { !$0.contains("/\(ShellDriver.name): line ") && !StatusNote.isOne($0) }.joined(
                separator: "\n")
    }

    private static func judged(
        _ step: ShellStep, _ result: ShellStepResult, turn: HumanTurn?
    ) -> StepFailure? {
        let said = said(result, turn)
        let complaint = BashComplaint.last(in: said, file: step.file)
        // A failed bash test (`[`) prints nothing, so the last line on stdout explains more than an earlier error.
        let complained = PsqlError(in: said)?.message ?? LastWords.of(said)
        let printed = LastWords.of(result.stdout.text)
        let lastSaid =
            isTest(result.notes.failure?.line, of: step) ? printed ?? complained : complained ?? printed
        let lastWords =
            FailedTask.of(result.stdout.text)?.asQuote ?? lastSaid.map { "its last output: `\($0.asQuote)`" }
        func at(_ line: Int?, _ reason: String) -> StepFailure {
            StepFailure(line: line ?? step.firstLine, facts: [reason])
        }
        switch result.end {
        case .finished where result.notes.isSyntaxError:
            return at(
                complaint?.line,
                "bash cannot parse the block: \(complaint?.message.asQuote ?? "no reason given")")
        case .finished where !result.notes.left.isEmpty:
            let left = result.notes.left.map { "`\($0.asQuote)`" }.joined(separator: ", ")
            return at(nil, "the block ended and left processes behind, which were stopped: \(left)")
        case .finished where result.notes.isBroken:
            return at(
                step.line(beginningWith: ["return", "break", "continue"]),
                "the block stopped before its end, because of `return`, `break` or `continue` "
                    + "outside of a function or a loop, or because of an unclosed here-document")
        case .finished(let status):
            guard step.isStrict, status != 0, !step.expectedExits.contains(status) else { return nil }
            let noted = StatusNote.all(in: result, file: step.file).last { $0.status == status }
            return at(noted?.line ?? step.lastLine, "the block ended with exit status \(status)").adding(
                lastWords)
        case .shellEnded:
            return ended(step, result, complaint, lastWords: lastWords, at: at)
        case .deadline(let limit):
            let waited = "did not end within \(limit.inWords) and was killed"
            if let asked = turn?.unanswered {
                return at(
                    nil, "\(waited): it asked `\(asked.asQuote)`, for which human.yml has no answer; add one")
            }
            let line = result.notes.runningLine
            let failure = at(line, waited).adding(
                line.flatMap(step.text).map { "it was waiting in `\($0)`" })
            guard case .repeating(let words) = result.progress else {
                return failure.adding(lastWords ?? "it had printed nothing")
            }
            return failure.adding("it kept printing `\(words.asQuote)`")
        case .cancelled:
            return at(nil, "the run was stopped during this step")
        }
    }

    /// Finds a command that does not exist, although the shell has gone on, as it does in a pipe or without `set -e`.
    ///
    /// - Parameter block: The text as it was typed; the script of a step on a machine only sends that there.
    static func missingCommand(in block: Block, of step: ShellStep, _ result: ShellStepResult, said: String)
        -> StepFailure?
    {
        let notFound: Int32 = 127
        guard !step.expectedExits.contains(notFound) else { return nil }
        // On a machine, bash names the line of the runbook, but not its file.
        let named = said.split(separator: "\n").filter { $0.hasSuffix(": command not found") }
            .compactMap { $0.firstMatch(of: /: line (\d+): (.+): command not found/) }
            .compactMap { match in Int(match.1).map { (line: $0, program: match.2) } }
        let lines = block.script.split(separator: "\n", omittingEmptySubsequences: false)
        // A line may try one program, and then another.
        let unhandled = named.first { line, program in
            guard let text = lines.dropFirst(max(0, line - block.firstLine)).first, text.contains(program)
            else { return false }
            return !text.contains(/\|\||^\s*(if|elif|while|until|!)\s/)
        }
        let noted = StatusNote.all(in: result, file: step.file).first { $0.status == notFound }?.line
        guard let line = noted ?? unhandled?.line else { return nil }
        let program =
            named.first { $0.line == line }.map { "`\($0.program.asQuote)`" } ?? "a command of this line"
        return StepFailure(line: line, facts: ["\(program) does not exist"])
    }

    /// Judges a shell that ended in the middle of a step.
    private static func ended(
        _ step: ShellStep, _ result: ShellStepResult, _ complaint: BashComplaint?, lastWords: String?,
        at: (Int?, String) -> StepFailure
    ) -> StepFailure {
        if let failure = result.notes.failure {
            guard failure.line > 0 else {
                return at(step.lastLine, "the block ended with exit status \(failure.status)").adding(
                    lastWords)
            }
            let others = step.expectedExits.subtracting([0]).sorted().map(String.init).joined(separator: ", ")
            let expected = others.isEmpty ? "" : " (0, \(others) were expected)"
            return at(
                failure.line,
                "exit status \(failure.status)\(expected)"
            ).adding(lastWords)
        }
        if let exit = result.notes.exit, exit.line > 0 {
            // A block may give up with a message and a non-zero `exit`. `exit 0` fails too, since it would skip the rest.
            return at(
                exit.line,
                exit.status == 0
                    ? "`exit` ended the operator's shell in the middle of the section; a block must not exit"
                    : "the block stopped with `exit \(exit.status)`"
            ).adding(exit.status == 0 ? nil : lastWords)
        }
        // An expansion error, such as an unset variable, ends the shell with a message and runs no trap but EXIT.
        if let exit = result.notes.exit {
            return at(
                complaint?.line,
                complaint?.message.asQuote
                    ?? "the operator's shell ended with status \(exit.status) before the block did")
        }
        let replaced = step.line(beginningWith: ["exec", "kill"])
        // A trap on EXIT in the block replaces the driver's, which would have noted how the shell ended.
        if replaced == nil, let complaint {
            return at(
                complaint.line, "\(complaint.message.asQuote), or the shell was replaced or killed after that"
            )
        }
        return at(
            replaced,
            "the operator's shell was replaced or killed; a block must not `exec` a program")
    }

    /// Whether a line of the runbook is one of bash's tests, `[` or `[[`, which print nothing when they fail.
    private static func isTest(_ line: Int?, of step: ShellStep) -> Bool {
        line.flatMap(step.text)?.hasPrefix("[") == true
    }
}
