import Evidence

/// The transcript of a case's steps; the failed one is unfolded.
struct TranscriptPage {
    struct Step {
        let stepAnchor: String
        let line: Int
        let role: String
        let first: String
        let ending: String
        let command: String
        let answers: [JournalEntry.HumanAnswered]
        let output: String?
        let complaint: String?
        let isCut: Bool
        let isFailed: Bool
        let isSilent: Bool
    }

    let transcriptSteps: [Step]
    let count: String
    let isOpen: Bool

    init(_ steps: [StepSpan], failing: FailingPoint?, prefix: String) {
        transcriptSteps = steps.enumerated().map { index, step in
            let exit = step.exit.map { "exit \($0), " } ?? ""
            let took = step.end.map { ($0 - step.start).asTime } ?? "cut off"
            let first =
                step.command.split(whereSeparator: \.isNewline).first { !$0.allSatisfy(\.isWhitespace) } ?? ""
            return Step(
                stepAnchor: "\(prefix)-step-\(index + 1)", line: step.line,
                role: step.role == .human ? "HUMAN" : "AGENT", first: first.cleanPrefix(160),
                ending: exit + took, command: step.command, answers: step.answers,
                output: Self.text(step.stdout), complaint: Self.text(step.stderr), isCut: step.isTruncated,
                isFailed: index == failing?.step, isSilent: step.stdout.isEmpty && step.stderr.isEmpty)
        }
        count = steps.count == 1 ? "1 step" : "\(steps.count) steps"
        isOpen = failing?.step != nil
    }

    /// A stream's text, which only evidence of 2.0.0 and older has; the template would take an empty text for output.
    private static func text(_ stream: String) -> String? {
        stream.isEmpty || stream == .withheld ? nil : stream.withoutColours
    }
}
