/// The parts of a runbook that its text warns against, so that the check never advises running them.
struct Prohibitions {
    private let wording: Wording
    private var lines = RangeSet<Int>()
    /// The commands that a sentence forbids by name, wherever else they appear.
    private var quotes: [(command: String, line: Int)] = []

    /// A paragraph may have thousands of commands, and each is searched in a whole text.
    private static let mostQuotes = 100

    init(in outline: Outline, remarks: [Remark], wording: Wording) {
        self.wording = wording
        for label in outline.labels where warns(label.title) { add(label.lines) }
        for remark in remarks where warns(remark.text) { add(remark.subject) }
        for block in outline.blocks where block.lines.contains(where: hasWarningComment) {
            add(block.line...block.line)
        }
        for (index, prose) in outline.prose.enumerated() {
            let named = commands(forbiddenIn: prose)
            quotes += named.prefix(Self.mostQuotes - quotes.count).map { ($0, prose.line) }
            let before = outline.prose[..<index].last
            let opening = prose.introduction ?? before.flatMap { $0.text.hasSuffix(":") ? $0.text : nil }
            let after = outline.prose[(index + 1)...].first?.text ?? ""
            let isLookedBackAt = warns(after) && wording.cues(in: after).has(.above)
            if !named.isEmpty || warns(prose.text) || warns(opening ?? "") || isLookedBackAt {
                add(
                    prose
                        .line...(outline.blocks.on(prose.lines, by: \.line).first?.line
                        ?? prose.lines.upperBound))
            }
        }
    }

    /// What to say and to suggest in place of `run: always`; nil unless the text warns against these commands.
    func objection(to commands: [String], in subject: StepRule.Subject, at line: Int)
        -> (words: String, suggestion: RunbookFinding.Suggestion?)?
    {
        if lines.contains(line) {
            return ("the text warns against it", .rule(subject, line: line, "run: never"))
        }
        // A warning in another place may hold only there, so no setting is the obvious one.
        return quotes.first { quote in commands.contains { $0.has(quote.command) } }.map {
            ("line \($0.line) warns against it", nil)
        }
    }

    /// The inline commands that their own clause forbids, as in "Do not `kubectl edit` it".
    func commands(forbiddenIn prose: Prose) -> [String] {
        prose.code.filter(Vocabulary.mayBeCommand).prefix(Self.mostQuotes).filter { code in
            let before = (prose.text.text(before: code) ?? "").suffix(100).replacing("<code>", with: "")
            let clause = before.split(omittingEmptySubsequences: false) { ",;:.!?(—".contains($0) }.last
            let cues = wording.cues(in: String(clause ?? ""))
            return cues.has(.prohibition) && !cues.has(.unless)
        }
    }

    private func warns(_ text: String) -> Bool {
        let cues = wording.cues(in: text)
        return cues.has(.warning) && !cues.has(.once)
    }

    private func hasWarningComment(_ line: String) -> Bool {
        line.has("#") && warns(String(line.drop { $0 != "#" }))
    }

    private mutating func add(_ more: ClosedRange<Int>) { lines.insert(contentsOf: Range(more)) }
}
