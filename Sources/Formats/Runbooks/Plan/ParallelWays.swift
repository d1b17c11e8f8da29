/// Raises questions about neighbouring titles, labelled blocks and commented commands that seem to be alternatives.
///
/// The numbered steps of one procedure are never alternatives. Setting `run`, `cases` or `manual` answers the question.
struct ParallelWays {
    private struct Way {
        let title: String
        let line: Int
        let subject: StepRule.Subject
        let scripts: [String]
        let changes: Set<CommandEffect>
        /// Whether the title names a whole recovery, such as "Partial restore".
        let isWhole: Bool

        /// Whether both are whole recoveries, restore to the same place, or share most of the shorter one's changes.
        func repeats(_ other: Way) -> Bool {
            // Identical commands are a repeated step, not an alternative.
            guard scripts != other.scripts else { return false }
            let shared = changes.intersection(other.changes)
            return isWhole && other.isWhole || shared.contains(where: \.restores)
                || shared.count * 2 > min(changes.count, other.changes.count)
        }
    }

    /// How many earlier ways each way is compared with: alternatives are close, and a file may have thousands of headings.
    private static let reach = 8

    private(set) var findings: [RunbookFinding] = []
    private let entries: [StepPlan.Entry]
    private let rules: RuleBook

    init(among entries: [StepPlan.Entry], siblings: [Siblings], in outline: Outline, rules: RuleBook) {
        self.entries = entries.filter { $0.step.block != nil && !$0.rule.decides }
        self.rules = rules
        for group in siblings {
            let steps = Set(group.sequences.joined().map(\.line))
            compare(
                group.labels.filter { !steps.contains($0.line) && !$0.isLaterTab }.compactMap {
                    way($0.title, on: $0.lines, as: .heading)
                })
        }
        // A few words with a colon label a block, as a bold line does.
        let headings = outline.headings
        let titles = Set(outline.labels.map(\.line))
        let leadIns = outline.prose.filter {
            $0.text.hasSuffix(":") && $0.text.count < 50 && !$0.isNumbered && !$0.isMarked
                && !titles.contains($0.line)
        }
        let underOneHeading = Dictionary(grouping: leadIns) { prose in
            headings.partitionPoint { $0.line > prose.line }
        }
        for group in underOneHeading.values where group.count > 1 {
            compare(group.compactMap { way($0.text, on: $0.lines, as: .prose) })
        }
        for block in self.entries.filter({ !$0.isMarked }).compactMap(\.step.block) {
            compareCommands(of: block)
        }
    }

    /// Finds a command that a block has twice, each time with a comment: once plain, and once for a chosen backup.
    private mutating func compareCommands(of block: Block) {
        let script = ShellScript(block.script)
        let comments = Set(script.comments.map { script.line(at: $0.lowerBound) })
        let part = block.parts()
        let commented = script.statements.filter { statement in
            let lines = statement.lines
            guard comments.contains(lines.lowerBound - 1) || comments.contains(lines.upperBound) else {
                return false
            }
            return !rules.rule(forCommandAt: block.firstLine + lines.lowerBound).decides
                && !CommandEffect.all(in: part(lines).script, typedAt: []).isEmpty
        }
        let commands = commented.map { statement -> (line: Int, words: Set<String>) in
            let whole: [ShellScript.Word] = script.commands[statement.commands].flatMap {
                $0.assignments + $0.words
            }
            let words: [String] = whole.flatMap {
                $0.text.split(whereSeparator: " =".contains).map(String.init)
            }
            return (block.firstLine + statement.lines.lowerBound, Set(words).subtracting(["latest"]))
        }
        func chooses(_ words: Set<String>, unlike plain: Set<String>) -> Bool {
            words.isSuperset(of: plain)
                && words.subtracting(plain).contains {
                    CommandEffect.isBackup($0)
                        || $0.contains(/(?i)\d{4}-?\d\d-?\d\d|yyyy|(^|[^a-z])date|day$/)
                }
        }
        for (index, (line, words)) in commands.enumerated() {
            let first = commands[..<index].suffix(Self.reach).first {
                chooses(words, unlike: $0.words) || chooses($0.words, unlike: words)
            }
            if let first { ask("this command", .command, at: line, after: "the one at line \(first.line)") }
        }
    }

    private func way(_ title: String, on lines: ClosedRange<Int>, as subject: StepRule.Subject) -> Way? {
        let own = entries.on(lines, by: \.step.position)
        let changes = own.flatMap { entry in
            let place = [entry.rule.on] + Set(entry.prompts.values.compactMap(\.host)).sorted()
            return CommandEffect.all(in: entry.step.block?.script ?? "", typedAt: place.compactMap(\.self))
        }
        guard !changes.isEmpty else { return nil }
        return Way(
            title: title, line: lines.lowerBound, subject: subject,
            scripts: own.compactMap(\.step.block?.script), changes: Set(changes),
            isWhole: rules.wording.cues(in: title).has(.way))
    }

    private mutating func compare(_ ways: [Way]) {
        for (index, way) in ways.enumerated() {
            guard let first = ways[..<index].suffix(Self.reach).first(where: way.repeats) else { continue }
            ask(
                way.title.quoted, way.subject, at: way.line,
                after: "\(first.title.quoted) at line \(first.line)")
        }
    }

    private mutating func ask(_ way: String, _ subject: StepRule.Subject, at line: Int, after first: String) {
        findings.append(
            RunbookFinding(
                .undrillable, .alternative, line: line,
                "\(way) seems to be an alternative to \(first), but both would run; "
                    + "give each its `cases`, or set `run: never` or `run: always`",
                suggest: .rule(subject, line: line, "cases: [CASE]")))
    }
}
