package import Runbooks

/// The result of one step, for the journal and the verdict.
///
/// Secrets that the human typed are already replaced by their names; the journal redacts all others.
package struct StepRecord: Sendable, Equatable {
    /// The Markdown line of the block's first line, or of the item if it has no block.
    package var line: Int
    /// Who did it.
    package var role: Role
    /// The script as it was run; empty for an item without a block.
    package var command: String
    /// The step's standard output; for a manual step, what the terminal showed.
    ///
    /// At most 128 KiB are kept, half of them from each end.
    package var stdout: String
    /// What it printed on standard error; bounded as `stdout` is.
    package var stderr: String
    /// The exit status; nil if nothing was run, or if the shell was killed or replaced.
    package var exit: Int32?
    /// How long it took, in seconds of this host.
    package var seconds: Double
    /// How many bytes of output are not in `stdout` and `stderr`.
    package var omittedBytes: Int
    /// The Markdown line that failed; nil when the step succeeded.
    package var failedLine: Int?
    /// Why it failed; nil when it succeeded.
    package var reason: String?
    /// The parts of ``reason``, with marks around their quotes; nil if the step succeeded or its block was not run.
    var facts: [String]?
    /// The commands that failed without ending the step, each once.
    package var failedCommands: [FailedCommand] = []
    /// Whether the step came to its end and did something: a command exited with 0 or as expected, or a person did it.
    package var succeeded = false
    /// Whether the step was killed at its deadline.
    package var hasExpired = false
    /// Whether it was still printing new lines then.
    package var wasAdvancing = false
    /// Nil unless only the strict shell has made the step fail.
    package var strictness: Strictness?
    /// The last error that the step has printed, without the notes on exit statuses.
    package var lastError: String?
}

extension StepRecord {
    /// The record of an item that is done without the shell.
    init(_ step: Step) {
        self.init(
            line: step.position, role: step.role, command: "", stdout: "", stderr: "", seconds: 0,
            omittedBytes: 0)
    }

    /// The record of a step that was begun, but whose block was not run.
    init(_ step: Step, notDone reason: String) {
        self.init(step)
        command = step.block?.script ?? ""
        failedLine = step.position
        self.reason = reason
    }

    init(
        _ step: Step, script: String, _ result: ShellStepResult, turn: HumanTurn?, failure: StepFailure?
    ) {
        let exit: Int32? =
            switch result.end {
            case .finished(let status): status
            case .shellEnded: result.notes.failure?.status ?? result.notes.exit?.status
            case .deadline, .cancelled: nil
            }
        func shown(_ text: String) -> String { turn?.redacted(text) ?? text }
        self.init(
            line: step.position, role: step.role, command: script,
            stdout: shown(turn == nil ? result.stdout.text : result.terminal.text),
            stderr: shown(result.stderr.text), exit: exit, seconds: result.seconds,
            omittedBytes: result.stdout.omitted + result.stderr.omitted + result.terminal.omitted,
            failedLine: failure?.line, reason: (failure?.reason).map(shown))
        facts = failure?.facts.map(shown)
        if case .deadline = result.end { hasExpired = true }
        wasAdvancing = result.progress == .advancing
    }
}
