/// One step, as the shell sources it.
struct ShellStep: Sendable {
    /// The runbook's file name, which bash's own messages then show.
    var file: String
    /// The Markdown line of the script's first line.
    var firstLine: Int
    /// The Markdown line of the script's last line.
    var lastLine: Int
    /// The block, its placeholders bound.
    var script: String
    /// Exit statuses that do not end the block and count as success; 0 always does.
    var expectedExits: Set<Int32> = []
    /// Commands that come first, on one line; they stand above the script, so that its lines keep their numbers.
    var prelude = ""
    /// Whether an unexpected exit status fails the step.
    var isStrict = true

    /// The file that bash sources: empty lines, the prelude, and the script on its lines.
    var text: String {
        guard firstLine > 1 else { return prelude + script }
        return String(repeating: "\n", count: firstLine - 2) + prelude + "\n" + script
    }

    /// The text of a Markdown line, without its indentation; nil for a line outside the script.
    func text(ofLine line: Int) -> Substring? {
        let lines = script.split(separator: "\n", omittingEmptySubsequences: false)
        return lines.indices.contains(line - firstLine)
            ? lines[line - firstLine].drop(while: \.isWhitespace) : nil
    }

    /// The Markdown line of the first command that is one of these words, for failures that bash reports without a
    /// line.
    func line(beginningWith words: Set<Substring>) -> Int? {
        script.split(separator: "\n", omittingEmptySubsequences: false)
            .firstIndex { line in line.split(separator: " ").first.map(words.contains) ?? false }
            .map { firstLine + $0 }
    }
}

/// The result of one step in the shell.
struct ShellStepResult: Sendable {
    /// How a step ended.
    enum End: Sendable, Equatable {
        /// The block was sourced to its end, with this status; the shell lives.
        case finished(Int32)
        /// The shell ended, because of a failure under errexit, `exit`, `exec` or a signal.
        case shellEnded
        /// The deadline passed, and the shell was killed with all that it had started.
        case deadline(Duration)
        /// The task that followed the section was cancelled, and the shell was killed.
        case cancelled
    }

    var end: End
    var notes: DriverNotes
    var stdout: KeptOutput.Excerpt
    var stderr: KeptOutput.Excerpt
    /// What the terminal showed, for a step played by the human.
    var terminal: KeptOutput.Excerpt
    var seconds: Double
    /// Nil unless the deadline has passed.
    var progress: StepProgress?
}
