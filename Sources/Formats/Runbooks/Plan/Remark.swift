/// A title, a paragraph or a comment, with its cues and the lines that it is about.
struct Remark: Sendable {
    enum Position: Sendable {
        case title
        /// The paragraph right above its blocks.
        case leadIn
        /// A paragraph that is further away, or below.
        case apart
        case comment
    }

    let line: Int
    let text: String
    let cues: Wording.Cues
    let position: Position
    /// The lines of the blocks, or of the command, that the remark is about.
    let subject: ClosedRange<Int>
    /// The lines to which a place named in the remark applies.
    let reach: ClosedRange<Int>
    /// The commands that it quotes.
    var quotes: [String] = []
    /// Whether it quotes a command that opens a shell, as in "Log in with `ssh pi2`".
    var quotesLogin = false

    var namesPlace: Bool { cues.has(.place) || quotesLogin }

    /// The lab's machine, if the remark is right above its blocks and ends with two words such as "On app:".
    var onlyMachine: String? {
        position == .leadIn && cues.has(.place) && !cues.has(.operator) ? cues.closingMachine : nil
    }

    /// Whether the remark states a condition, and neither a warning nor an alternative.
    var isOnlyCondition: Bool { cues.has(.condition) && !cues.has(.warning) && !cues.has(.alternative) }

    /// Whether the remark says that a step may be skipped, and nothing else that raises a question.
    var isOnlyOptional: Bool {
        cues.has(.optional) && ![.condition, .warning, .alternative].contains(where: cues.has)
    }

    /// Whether the remark warns against doing a step at all; "Do not run this twice" does not if the step has `once`.
    func warns(against step: Step) -> Bool { cues.has(.warning) && !(cues.has(.once) && step.once != nil) }

    /// Whether a cue is beyond doubt, judged by its words and by the remark's position.
    func isCertain(_ cue: Cue) -> Bool { cues.isCertain(cue) && position != .apart }
}

extension Remark {
    /// The titles and paragraphs that say something about blocks, in the order of the lines.
    static func all(in outline: Outline, wording: Wording) -> [Remark] {
        let titles = outline.labels.filter { !outline.blocks.on($0.lines, by: \.line).isEmpty }.map { label in
            Remark(
                line: label.line, text: label.title, cues: wording.cues(in: label.title), position: .title,
                subject: label.lines, reach: label.lines)
        }
        let headings = outline.headings
        let paragraphs = outline.prose.indices.compactMap {
            Remark(paragraph: $0, of: outline, headings: headings, wording: wording)
        }
        return (titles + paragraphs).filter { !$0.cues.isEmpty || $0.quotesLogin }.sorted {
            $0.line < $1.line
        }
    }

    /// The comments of a block that have cues, each tied to the command on its line or next to it.
    static func comments(in block: Block, wording: Wording) -> [Remark] {
        let script = ShellScript(block.script)
        return script.comments.compactMap { comment in
            let text = script.text(comment)
            let offset = script.line(at: comment.lowerBound)
            let cues = wording.cues(in: text)
            var index = script.statements.partitionPoint { $0.lines.upperBound >= offset }
            let isBelow = cues.has(.above) && !cues.has(.alternative) || index == script.statements.count
            if isBelow, index > 0, script.statements[index...].first?.lines.contains(offset) != true {
                index -= 1
            }
            guard !cues.isEmpty, index < script.statements.count else { return nil }
            let lines = script.statements[index].lines
            let subject = block.firstLine + lines.lowerBound...block.firstLine + lines.upperBound
            return Remark(
                line: block.firstLine + offset, text: text, cues: cues, position: isBelow ? .apart : .comment,
                subject: subject, reach: subject.lowerBound...max(subject.upperBound, block.lastLine))
        }
    }

    private init?(paragraph index: Int, of outline: Outline, headings: [Label], wording: Wording) {
        let prose = outline.prose[index]
        let title = outline.labels.on(prose.line...prose.line, by: \.line).first?.title
        guard !prose.isTable, !prose.isReference, title != prose.text else { return nil }
        let after = headings.partitionPoint { $0.line > prose.line }
        let heading = headings[..<after].last
        let end = max(prose.line, (headings[after...].first?.line ?? outline.source.lines.count + 1) - 1)
        let nextProse = outline.prose[(index + 1)...].first?.line ?? .max
        let below = outline.blocks.on(prose.line...end, by: \.line)
        let own = below.prefix { $0.line < nextProse }
        let before = outline.blocks.on((heading?.line ?? 0)...prose.line, by: \.line).last

        let said = Mark(prose.text).map { String($0.item.drop { $0 != "]" }) } ?? prose.text
        let cues = wording.cues(in: said)
        let whole = prose.line...max(end, heading?.lines.upperBound ?? outline.source.lines.count)
        let looksBack =
            cues.has(.above) && !cues.has(.alternative) && (own.isEmpty || !prose.text.hasSuffix(":"))
        if let before, looksBack || below.isEmpty && cues.has(.warning) {
            position = .apart
            subject = before.line...before.lastLine
            reach = subject
        } else if let first = own.first, let last = own.last {
            position = title == nil ? .leadIn : .apart
            subject = first.line...last.lastLine
            reach = cues.has(.everything) ? whole : subject
        } else {
            position = .apart
            subject = below.first.map { $0.line...$0.lastLine } ?? prose.line...prose.line
            reach = cues.has(.everything) ? whole : prose.line...end
        }
        line = prose.line
        text = prose.text
        self.cues = cues
        quotes = prose.code.filter { $0.has(" ") && Vocabulary.isCommand($0) }
        quotesLogin = quotes.contains { quote in
            let script = ShellScript(quote)
            return script.commands.contains { Login.isOne($0, in: script) || Program($0, in: script) != nil }
        }
    }
}
