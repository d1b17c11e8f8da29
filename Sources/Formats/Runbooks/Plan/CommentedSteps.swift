/// Finds the steps of a shell block that exist only as comments: a person would do them, and bash skips them.
struct CommentedSteps {
    private let block: CodeBlock
    private let script: ShellScript
    private let lines: [String]
    private let wording: Wording
    /// The groups of consecutive lines that have only a comment, counted from 0.
    private let groups: [Range<Int>]

    /// - Parameter lines: The block's lines as they are typed.
    init(in block: CodeBlock, typedAs script: ShellScript, lines: [String], wording: Wording) {
        self.block = block
        self.script = script
        self.lines = lines
        self.wording = wording
        let commented = Set(script.comments.map { script.line(at: $0.lowerBound) })
        groups = lines.indices.split { !commented.contains($0) || !lines[$0].trimmed.hasPrefix("#") }
    }

    /// Whether a line is a command behind a `#`.
    static func isDisabledCommand(_ line: some StringProtocol) -> Bool {
        let text = words(of: line)
        return Vocabulary.isCommand(text) && Vocabulary.mayBeCommand(text)
    }

    /// A block without any command has a finding of its own, and gets none here.
    var findings: [RunbookFinding] {
        guard !script.statements.isEmpty else { return [] }
        let numbered = numberedComments
        let numberedLines = Set(numbered.map(\.line))
        return withoutCommands(numbered)
            + groups.filter { !$0.contains(where: numberedLines.contains) }.compactMap(unnumberedStep)
    }

    private typealias Numbered = (line: Int, number: StepNumber, introduction: String?)

    private var numberedComments: [Numbered] {
        let stepWords = Set(wording.languages.flatMap(\.steps))
        return groups.flatMap { group -> [Numbered] in
            let numbered = group.compactMap { line -> (line: Int, number: StepNumber)? in
                let text = Self.words(of: lines[line])
                guard let number = StepNumber(text, stepWords: stepWords) else { return nil }
                // "3 replicas" and "10.0.0.1" count nothing.
                let isLabel = String(text.drop(while: \.isNumber)).begins(withAnyOf: [". ", ") ", ": "])
                return number.word != nil || isLabel ? (line, number) : nil
            }
            let above = group.prefix { $0 != numbered.first?.line }.last.map { Self.words(of: lines[$0]) }
            let introduction = above.flatMap { $0.hasSuffix(":") ? $0 : nil }
            return numbered.map { ($0.line, $0.number, introduction) }
        }
    }

    /// The numbered comments that no command follows before the next number, or before the block's end.
    private func withoutCommands(_ numbered: [Numbered]) -> [RunbookFinding] {
        numbered.indices.compactMap { index in
            let (line, number, introduction) = numbered[index]
            let next = numbered[(index + 1)...].first
            let hasParts = next.map { $0.number.word != number.word || $0.number.value <= number.value }
            let commands = script.statements.on(line...(next?.line ?? .max), by: \.lines.lowerBound)
            let cues = wording.cues(in: introduction ?? "")
            guard commands.isEmpty, hasParts != true, !cues.has(.description), !cues.has(.output) else {
                return nil
            }
            // A list below a colon may be one of reasons or of effects.
            return finding(at: line, omitting: introduction == nil ? .step : nil)
        }
    }

    private func unnumberedStep(in group: Range<Int>) -> RunbookFinding? {
        let first = group.lowerBound
        guard !has(.output, first) else { return nil }
        let hasCommand = !isBlank(group.upperBound)
        if let optional = group.first(where: { has(.optional, $0) }),
            !hasCommand || lines[optional..<group.upperBound].contains(where: Self.isDisabledCommand)
        {
            return finding(at: optional, omitting: nil)
        }
        // The last comment above a command is about that command.
        guard !hasCommand else {
            return group.dropLast().first { has(.byHand, $0) }.map { finding(at: $0, omitting: nil) }
        }
        let isAfterCommand = first > script.statements[0].lines.upperBound
        if isAfterCommand, isBlank(first - 1), lines[first].contains(where: \.isLetter) {
            return finding(at: first, omitting: .instruction)
        }
        return group.first { has(.instruction, $0) || has(.byHand, $0) }.map {
            finding(at: $0, omitting: nil)
        }
    }

    private func finding(at line: Int, omitting omission: RunbookFinding.Omission?) -> RunbookFinding {
        RunbookFinding(
            omitting: omission, .proseStep, line: block.firstLine + line,
            "not played: the comment \(lines[line].quoted) has no command; if a person does it, set `manual`",
            suggest: omission == nil ? nil : .rule(.block, line: block.line, StepPlan.manual))
    }

    private func has(_ cue: Cue, _ line: Int) -> Bool { wording.cues(in: lines[line]).has(cue) }

    private func isBlank(_ line: Int) -> Bool { !lines.indices.contains(line) || lines[line].trimmed.isEmpty }

    private static func words(of comment: some StringProtocol) -> String {
        comment.drop { $0 == "#" || $0.isWhitespace }.trimmed
    }
}
