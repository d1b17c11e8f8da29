/// Raises questions about blocks that would run although the text around them warns or offers a choice.
///
/// There is no question if a setting says whether the block is played, or if its item has a mark such as `[AGENT]`.
struct Doubts {
    private(set) var findings: [RunbookFinding] = []
    private let entries: [StepPlan.Entry]
    private let rules: RuleBook

    static let remedyForWarning = "set `run: never`, unless the drill must run it"

    /// - Parameter remarks: The titles and paragraphs; the entries have their own comments.
    init(about entries: [StepPlan.Entry], remarks: [Remark], in outline: Outline, rules: RuleBook) {
        self.entries = entries.filter { $0.step.block != nil }
        self.rules = rules
        let headings = outline.headings
        let parents = outline.parents
        var labelled: [Cue: Set<[Int]>] = [:]
        for remark in remarks {
            let blocks = self.entries.on(remark.subject, by: \.step.position)
            // Labels belong to the same choice only if they are of the same kind and under the same heading.
            let above = headings.partitionPoint { $0.line >= remark.line }
            let level = headings[above...].first.flatMap { $0.line == remark.line ? $0.level : nil }
            let parent = level == nil ? headings[..<above].last : parents[remark.line]
            let repeated = [Cue.variant, .option].filter { cue in
                remark.cues.has(cue) && remark.position != .apart && !blocks.isEmpty
                    && !labelled[cue, default: []].insert([parent?.line ?? 0, level ?? 0]).inserted
            }
            ask(remark, about: blocks, repeating: repeated)
            if remark.isOnlyOptional, remark.isCertain(.optional) { askAboutOptional(remark, blocks: blocks) }
            guard remark.isOnlyCondition, remark.position != .apart else { continue }
            // Before the first step, a condition says when the whole section is needed.
            let start = parent?.line ?? 0
            let follows = !self.entries.on(start...remark.line, by: \.step.position).isEmpty
            askAboutCondition(remark, of: blocks, afterAStep: follows)
        }
        for tab in outline.labels where tab.isLaterTab {
            let open = self.entries.on(tab.lines, by: \.step.position).filter { !$0.rule.decides }
            guard let entry = Self.leastSettled(open) else { continue }
            let weight = entry.rule.weight(ofDoubt: usualWeight(isCertain: true))
            report(.alternative, tab.title, line: tab.line, weight: weight, about: .heading, at: tab.line)
        }
        for entry in self.entries where !entry.rule.decides && !entry.isMarked { askAboutComments(of: entry) }
    }

    private static func leastSettled(_ entries: [StepPlan.Entry]) -> StepPlan.Entry? {
        entries.first { $0.rule.on == nil } ?? entries.first
    }

    private func usualWeight(isCertain: Bool) -> RunbookFinding.Weight {
        isCertain && rules.settings.reading == .wide ? .refused : .undrillable
    }

    private mutating func ask(
        _ remark: Remark, about blocks: ArraySlice<StepPlan.Entry>, repeating labels: [Cue]
    ) {
        let isTitle = remark.position == .title
        let open = blocks.filter { !$0.rule.decides && (isTitle || !$0.isMarked) }
        for entry in isTitle ? [Self.leastSettled(open)].compactMap(\.self) : open {
            let (subject, line): (StepRule.Subject, Int) =
                isTitle ? (.heading, remark.line) : (.block, entry.line)
            // "Never run `vault operator init`" is about that command.
            let script = entry.step.block?.script ?? ""
            let isAboutIt =
                remark.position == .leadIn || remark.quotes.isEmpty || script.has(anyOf: remark.quotes)
            let (kind, weight): (RunbookFinding.Kind, RunbookFinding.Weight)
            if remark.warns(against: entry.step), isAboutIt {
                kind = .doNotRun
                weight = usualWeight(isCertain: remark.isCertain(.warning))
            } else if remark.cues.has(.alternative) || labels.contains(.variant) {
                kind = .alternative
                weight = usualWeight(isCertain: remark.isCertain(.alternative))
            } else if labels.contains(.option) {
                kind = .alternative
                weight = .undrillable
            } else {
                continue
            }
            report(
                kind, remark.text, line: line, weight: entry.rule.weight(ofDoubt: weight), about: subject,
                at: line)
        }
    }

    /// Reports the blocks that would run whether or not the condition above them is true.
    private mutating func askAboutCondition(
        _ remark: Remark, of blocks: ArraySlice<StepPlan.Entry>, afterAStep: Bool
    ) {
        let open = blocks.filter { !$0.rule.decides && !$0.isMarked }
        let changing = Set(
            open.filter { afterAStep && Self.changesUntested($0.step.block?.script ?? "") }.map(\.line))
        guard remark.position != .title else {
            if !changing.isEmpty { report(remark, about: .heading, at: remark.line) }
            return
        }
        for entry in open {
            let matters = changing.contains(entry.line)
            report(remark, about: .block, at: entry.line, weight: matters ? .undrillable : .note)
        }
    }

    /// Whether a script changes something and has no test of its own, such as `if`, that could check the condition.
    private static func changesUntested(_ script: String) -> Bool {
        !script.lines.contains { $0.trimmed.hasPrefix("if ") } && !script.has(anyOf: ["||", "] &&"])
            && !CommandEffect.all(in: script, typedAt: []).isEmpty
    }

    private mutating func report(
        _ condition: Remark, about subject: StepRule.Subject, at line: Int,
        weight: RunbookFinding.Weight = .undrillable
    ) {
        let what = subject == .heading ? "what follows" : "the \(subject.rawValue)"
        findings.append(
            RunbookFinding(
                weight, .alternative, line: line,
                "\(what) runs whether or not \(condition.text.quoted) is true; "
                    + (weight == .note ? "`cases` can limit it" : "give it its `cases`, or set `run`"),
                suggest: weight == .note ? nil : .rule(subject, line: line, "cases: [CASE]")))
    }

    private mutating func askAboutComments(of entry: StepPlan.Entry) {
        guard let block = entry.step.block, !entry.comments.isEmpty else { return }
        let first = Statement.all(in: block.script, firstLine: block.firstLine).first?.lines.lowerBound
        let variants = entry.comments.filter { $0.cues.has(.variant) && $0.position == .comment }
        let laterVariants = Set(variants.dropFirst().map(\.line))
        let part = block.parts()
        for remark in entry.comments {
            let command = remark.subject.lowerBound
            guard !rules.rule(forCommandAt: command).decides else { continue }
            let isSecondVariant = laterVariants.contains(remark.line)
            func ask(_ kind: RunbookFinding.Kind, by cue: Cue) {
                let weight = entry.rule.weight(ofDoubt: usualWeight(isCertain: remark.isCertain(cue)))
                report(kind, remark.text, line: remark.line, weight: weight, about: .command, at: command)
            }
            if remark.warns(against: entry.step) {
                ask(.doNotRun, by: .warning)
            } else if command != first,
                isSecondVariant || remark.cues.has(.alternative) && remark.line < command
            {
                ask(.alternative, by: .alternative)
            } else if remark.isOnlyCondition, remark.position == .comment {
                let lines = command - block.firstLine...remark.subject.upperBound - block.firstLine
                if Self.changesUntested(part(lines).script) {
                    report(remark, about: .command, at: command)
                }
            } else if remark.isOnlyOptional, remark.position == .comment {
                let first = min(remark.line, command) - block.firstLine
                let last = remark.subject.upperBound - block.firstLine
                askAboutOptional(comment: remark, over: part(first...last).script)
            }
        }
    }

    // MARK: Optional steps

    private mutating func askAboutOptional(_ remark: Remark, blocks: ArraySlice<StepPlan.Entry>) {
        let isTitle = remark.position == .title
        let changing = blocks.filter {
            !$0.rule.decides && !$0.isMarked && Self.changesUntested($0.step.block?.script ?? "")
        }
        for entry in changing.prefix(isTitle ? 1 : .max) {
            let line = isTitle ? remark.line : entry.line
            report(optional: remark, about: isTitle ? .heading : .block, at: line, weight: .undrillable)
        }
    }

    /// - Parameter text: The lines from the comment to the end of the next command.
    private mutating func askAboutOptional(comment: Remark, over text: String) {
        let between = text.lines.prefix(max(0, comment.subject.lowerBound - comment.line))
        // Otherwise the comment is about a step that has no command, which `CommentedSteps` names.
        guard !between.contains(where: { $0.trimmed.isEmpty || CommentedSteps.isDisabledCommand($0) }) else {
            return
        }
        let signs = [comment.isCertain(.optional), Self.changesUntested(text)]
        guard signs.contains(true) else { return }
        report(
            optional: comment, about: .command, at: comment.subject.lowerBound,
            weight: signs.contains(false) ? .note : .undrillable)
    }

    /// A drill that plays an optional step does not show that the recovery works for an operator who skips it.
    private mutating func report(
        optional remark: Remark, about subject: StepRule.Subject, at line: Int, weight: RunbookFinding.Weight
    ) {
        let what = subject == .heading ? "what follows" : "the \(subject.rawValue)"
        findings.append(
            RunbookFinding(
                weight, .alternative, line: line,
                "\(what) always runs, although \(remark.text.quoted) makes it optional; say with `run` whether it should",
                suggest: weight == .note ? nil : .rule(subject, line: line, "run: never")))
    }

    private mutating func report(
        _ kind: RunbookFinding.Kind, _ words: String, line: Int, weight: RunbookFinding.Weight,
        about subject: StepRule.Subject,
        at subjectLine: Int
    ) {
        let message =
            kind == .doNotRun
            ? "\(words.quoted) warns against \(subject == .heading ? "what follows" : "this \(subject.rawValue)"); "
                + Self.remedyForWarning
            : "\(words.quoted) reads like an alternative, and would run after the one before it; "
                + "give each its `cases`, or set `run: never` or `run: always`"
        findings.append(
            RunbookFinding(
                weight, kind, line: line, message,
                suggest: .rule(subject, line: subjectLine, kind == .doNotRun ? "run: never" : "cases: [CASE]")
            ))
    }
}
