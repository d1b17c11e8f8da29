/// Asks about the blocks that would run although the words around them warn, or offer a choice.
///
/// A setting that says whether a block is played answers it, and so does the mark of its item.
struct Doubts {
    private(set) var findings: [Finding] = []
    private let entries: [StepPlan.Entry]
    private let rules: RuleBook

    /// - Parameter remarks: The titles and paragraphs; the entries have their own comments.
    init(about entries: [StepPlan.Entry], remarks: [Remark], in outline: Outline, rules: RuleBook) {
        self.entries = entries.filter { $0.step.block != nil }
        self.rules = rules
        let headings = outline.headings
        var labelled: [Cue: Set<[Int]>] = [:]
        for remark in remarks {
            let blocks = self.entries.on(remark.subject, by: \.step.position)
            // The labels of one choice are of one kind, and under one heading.
            let above = headings.partitionPoint { $0.line >= remark.line }
            let level = headings[above...].first.flatMap { $0.line == remark.line ? $0.level : nil }
            let parent = headings[..<above].last { $0.level ?? 0 < level ?? .max }
            let repeated = [Cue.variant, .option].filter { cue in
                remark.cues.has(cue) && remark.position != .apart && !blocks.isEmpty
                    && !labelled[cue, default: []].insert([parent?.line ?? 0, level ?? 0]).inserted
            }
            ask(remark, about: blocks, repeating: repeated)
        }
        for tab in outline.labels where tab.isLaterTab {
            guard self.entries.on(tab.lines, by: \.step.position).contains(where: { !$0.rule.decides }) else {
                continue
            }
            report(.alternative, tab.title, line: tab.line, isCertain: true, about: .heading, at: tab.line)
        }
        for entry in self.entries where !entry.rule.decides && !entry.isMarked { askAboutComments(of: entry) }
    }

    private mutating func ask(
        _ remark: Remark, about blocks: ArraySlice<StepPlan.Entry>, repeating labels: [Cue]
    ) {
        let open = blocks.filter { !$0.rule.decides && (remark.position == .title || !$0.isMarked) }
        for entry in remark.position == .title ? Array(open.prefix(1)) : open {
            let (subject, line): (StepRule.Subject, Int) =
                remark.position == .title ? (.heading, remark.line) : (.block, entry.line)
            // "Never run `vault operator init`" is about that command.
            let script = entry.step.block?.script ?? ""
            let isAboutIt =
                remark.position == .leadIn || remark.quotes.isEmpty || script.has(anyOf: remark.quotes)
            if remark.cues.has(.warning), isAboutIt {
                report(
                    .doNotRun, remark.text, line: line, isCertain: remark.isCertain(.warning), about: subject,
                    at: line)
            } else if remark.cues.has(.alternative) || labels.contains(.variant) {
                report(
                    .alternative, remark.text, line: line, isCertain: remark.isCertain(.alternative),
                    about: subject,
                    at: line)
            } else if labels.contains(.option) {
                report(
                    .alternative, remark.text, line: line, isCertain: false, about: subject, at: line,
                    weight: .warning)
            } else if remark.cues.has(.condition), remark.position == .leadIn {
                findings.append(
                    Finding(
                        .note, .alternative, line: line,
                        "the block runs whether or not \(remark.text.quoted) is true; `cases` can limit it"))
            }
        }
    }

    private mutating func askAboutComments(of entry: StepPlan.Entry) {
        guard let block = entry.step.block, !entry.comments.isEmpty else { return }
        let first = Statement.all(in: block.script, firstLine: block.firstLine).first?.lines.lowerBound
        let variants = entry.comments.filter { $0.cues.has(.variant) && $0.position == .comment }
        for remark in entry.comments {
            let command = remark.subject.lowerBound
            guard !rules.rule(forCommandAt: command).decides else { continue }
            let isSecondVariant = variants.dropFirst().contains { $0.line == remark.line }
            if remark.cues.has(.warning) {
                report(
                    .doNotRun, remark.text, line: remark.line, isCertain: remark.isCertain(.warning),
                    about: .command,
                    at: command)
            } else if command != first,
                isSecondVariant || remark.cues.has(.alternative) && remark.line < command
            {
                report(
                    .alternative, remark.text, line: remark.line, isCertain: remark.isCertain(.alternative),
                    about: .command, at: command)
            }
        }
    }

    private mutating func report(
        _ kind: Finding.Kind, _ words: String, line: Int, isCertain: Bool, about subject: StepRule.Subject,
        at subjectLine: Int, weight: Finding.Weight = .undrillable
    ) {
        let message =
            kind == .doNotRun
            ? "\(words.quoted) warns against \(subject == .heading ? "what follows" : "this \(subject.rawValue)"); "
                + "set `run: never` or `run: always`"
            : "\(words.quoted) reads like an alternative, and would run after the one before it; "
                + "give each its `cases`, or set `run: never` or `run: always`"
        findings.append(
            Finding(
                isCertain && rules.settings.reading == .wide ? .refused : weight, kind, line: line,
                message,
                suggest: .rule(subject, line: subjectLine, kind == .doNotRun ? "run: never" : "cases: [CASE]")
            ))
    }
}
