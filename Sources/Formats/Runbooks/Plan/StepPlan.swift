import Basics
import StrictYAML

/// Decides for each block and paragraph of a runbook whether it is a step, and reports those that are not.
struct StepPlan: Sendable {
    /// A step before a case is chosen and before logins are followed.
    struct Entry: Sendable {
        @Indirect var step: Step
        @Indirect var rule: StepRule
        /// The prompts by their line in the runbook.
        var prompts: [Int: Prompt] = [:]
        /// The line of the block's fence, or of the paragraph.
        let line: Int
        /// Whether its block is for a database's client, and never for a shell.
        var isQueries = false
        /// The comments in the block that have cues.
        var comments: [Remark] = []
        /// Those of them that name a place, by the first line that they reach.
        var commentsOnPlaces: [Remark] = []
        /// The last title or paragraph that says where this step is typed, such as "On the master node:".
        var place: Remark?

        var isMarked: Bool { Mark(step.item) != nil }
    }

    private(set) var entries: [Entry] = []
    private(set) var findings: [RunbookFinding] = []
    let siblings: [Siblings]
    private let outline: Outline
    private let rules: RuleBook
    private let isWide: Bool
    private let prohibitions: Prohibitions
    /// Maps each line of a manual step to that step's first line.
    private var manualLines: [Int: Int] = [:]
    /// Whether the last block that is typed has opened a database's client.
    private var takesQueries = false

    init(_ outline: Outline, rules: RuleBook) {
        self.outline = outline
        self.rules = rules
        isWide = rules.settings.reading == .wide
        siblings = Siblings.all(in: outline, wording: rules.wording)
        let remarks = Remark.all(in: outline, wording: rules.wording)
        prohibitions = Prohibitions(in: outline, remarks: remarks, wording: rules.wording)
        let manual = rules.placed.filter { $0.rule.manual != nil }
        for one in manual {
            for line in one.lines { manualLines[line] = one.lines.lowerBound }
        }
        for block in outline.blocks { plan(block) }
        for prose in outline.prose { plan(prose) }
        planItemsWithoutBlocks(manual: manual)
        entries.sort { $0.step.position < $1.step.position }
        placeOnceRules()
        notePlaces(of: remarks)
        findings += Doubts(about: entries, remarks: remarks, in: outline, rules: rules).findings
        noteParallelWays()
        findings += outline.preformatted.map {
            RunbookFinding(
                omitting: .block, .notRun, line: $0,
                "not run: an HTML `<pre>`; put it in a fence if it contains commands")
        }
        findings += outline.problems.map {
            RunbookFinding(.refused, .markdown, line: $0.line ?? 1, $0.message)
        }
        findings += StrayCommands(outline: outline, rules: rules).findings(
            besides: findings, played: entries.compactMap(\.step.block), prohibitions: prohibitions)
        findings += excludedCommands() + stepsWithoutCommands()
        findings = (findings + rules.findings).inOrder
    }

    /// The weight of a doubt: the wide reading refuses the section, and the standard one only calls it not drillable.
    private var doubt: RunbookFinding.Weight { isWide ? .refused : .undrillable }

    private mutating func report(
        _ weight: RunbookFinding.Weight, _ kind: RunbookFinding.Kind, _ line: Int, _ message: String,
        suggest suggestion: RunbookFinding.Suggestion? = nil
    ) {
        findings.append(RunbookFinding(weight, kind, line: line, message, suggest: suggestion))
    }

    private mutating func omit(
        _ omission: RunbookFinding.Omission?, _ kind: RunbookFinding.Kind, _ line: Int, _ message: String,
        suggest suggestion: RunbookFinding.Suggestion? = nil
    ) {
        findings.append(RunbookFinding(omitting: omission, kind, line: line, message, suggest: suggestion))
    }

    private mutating func placeOnceRules() {
        for index in entries.indices {
            let entry = entries[index]
            guard let once = OnceRule(of: entry, among: entries, in: outline, rules: rules) else { continue }
            entries[index].step.once = once
            if once.warning == nil { report(.note, .setting, entry.step.line, OnceRule.lackOfWarning) }
        }
    }

    // MARK: Titles

    /// Adds the findings of ``ParallelWays``, except where the wording has already led to such a finding.
    private mutating func noteParallelWays() {
        let asked = findings.filter { !$0.isNote && [.alternative, .doNotRun].contains($0.kind) }.inOrder
        findings += ParallelWays(among: entries, siblings: siblings, in: outline, rules: rules).findings
            .filter {
                // A finding about a command is at its comment, which may be one line above.
                if case .rule(.command, let line, _) = $0.suggestion {
                    return asked.on(line - 1...line, by: \.line).isEmpty
                }
                let firstBlock = entries.on($0.line...Int.max, by: \.step.position).first?.line ?? $0.line
                return asked.on($0.line...max($0.line, firstBlock), by: \.line).isEmpty
            }
    }

    /// A note for each numbered title that has neither a played step nor another note under it.
    private func stepsWithoutCommands() -> [RunbookFinding] {
        let noted = findings.filter { $0.omission != nil }.inOrder
        func isPlayed(_ step: Label) -> Bool { !entries.on(step.lines, by: \.step.position).isEmpty }
        return siblings.flatMap(\.sequences).filter { $0.contains(where: isPlayed) }.joined().filter {
            !isPlayed($0) && noted.on($0.lines, by: \.line).isEmpty && !rules.rule(at: $0.line).decides
        }.map {
            RunbookFinding(
                omitting: .step, .proseStep, line: $0.line, Self.withoutCommand($0.title),
                suggest: .rule(.heading, line: $0.line, Self.manual))
        }
    }

    static let manual = "manual: {minutes: 5}"
    private static let excluded = "not run: the settings say `run: never`"

    private static func withoutCommand(_ text: String) -> String {
        "not played: \(text.quoted) has no command; if a person does it, set `manual`"
    }

    // MARK: Blocks

    private func excludedCommands() -> [RunbookFinding] {
        rules.placed.filter { $0.subject == .command && $0.rule.run == .never }.map {
            RunbookFinding(omitting: .excluded, .notRun, line: $0.lines.lowerBound, Self.excluded)
        }
    }

    private mutating func plan(_ block: CodeBlock) {
        let rule = rules.rule(at: block.line)
        guard rule.run != .never else {
            return omit(.excluded, .notRun, block.line, Self.excluded)
        }
        // Only a rule about the block itself turns output into commands; one about a heading or paragraph does not.
        let isChosen = rules.placed.on(block.line...block.line, by: \.lines.lowerBound)
            .contains { $0.subject == .block && ($0.rule.run == .always || $0.rule.on != nil) }
        if takesQueries, BlockReading.isQueries(block) {
            add(block, lines: block.lines, rule: rule)
            entries[entries.count - 1].isQueries = true
            return
        }
        let reading = BlockReading(block, isChosen: isChosen, wording: rules.wording)
        let isReadWidely = isWide || isChosen || rule.run == .always
        let isFence = outline.shellFences.contains(block.firstLine)
        guard isReadWidely ? reading.nature == .commands : isFence else { return leaveOut(block, reading) }

        if isReadWidely {
            for offset in reading.doubtful {
                omit(
                    .step, .notRun, block.firstLine + offset,
                    "not run: \(block.lines[offset].quoted) is treated as output or a comment; if it "
                        + "is typed, give it a prompt like the others")
            }
        } else {
            questionLiteralReading(of: block, reading)
        }
        let lines = isReadWidely ? reading.lines : block.lines
        let prompts = isReadWidely ? reading.prompts.map { (block.firstLine + $0.key, $0.value) } : []
        add(block, lines: lines, rule: rule, prompts: Dictionary(uniqueKeysWithValues: prompts))
        let script = ShellScript(lines.joined(separator: "\n"))
        takesQueries =
            isReadWidely && script.commands.flatMap(Call.all).contains { $0.takesQueries && $0.opensShell }
        questionCharacters(of: block, typed: lines, script: script)
        if let words = FenceCheck.words(after: block.info ?? ""), !rules.wording.cues(in: words).has(.warning)
        {
            report(.note, .notRun, block.line, "not run: \(words.quoted) is on the line of the fence")
        }
        question(block, script: script, lines: lines, rule: rule)
    }

    private mutating func add(
        _ block: CodeBlock, lines: [String], rule: StepRule, prompts: [Int: Prompt] = [:]
    ) {
        let typed = Block(
            file: outline.name, language: block.language, script: lines.map { $0 + "\n" }.joined(),
            firstLine: block.firstLine, lastLine: block.lastLine)
        add(block.item, rule: rule, at: block.line, block: typed, prompts: prompts)
    }

    private mutating func leaveOut(_ block: CodeBlock, _ reading: BlockReading) {
        let first = (block.lines.first { !$0.trimmed.isEmpty } ?? "").quoted
        let objection = prohibitions.objection(to: block.lines, in: .block, at: block.line)
        switch reading.nature {
        case .commands:
            report(
                .undrillable, .notRun, block.line,
                "not run: \(first) reads like a command, but only plain ```sh, ```bash and ```shell fences run; "
                    + "set `reading: wide`, or set `run: never`", suggest: .setting("reading", "wide"))
        case .unclear:
            let odd = BlockReading.oddLines(of: block)
            let subject =
                odd.first.map { "\(block.lines[$0].quoted) at line \(block.firstLine + $0)" } ?? first
            let message =
                "not run: \(subject) may be a command or may be output; "
                + (objection.map { "\($0.words), so set `run`" } ?? "set `run: always` or `run: never`")
            let remarks = odd.filter { Vocabulary.isOutput(block.lines[$0]) }.map {
                RunbookFinding.Suggestion.rule(.command, line: block.firstLine + $0, "run: never")
            }
            let hasCommands =
                !odd.isEmpty || block.lines.allSatisfy { Vocabulary.mayBeCommand($0.trimmed) && $0.has(" -") }
            let guess = RunbookFinding.Suggestion.several(
                [.rule(.block, line: block.line, hasCommands ? "run: always" : "run: never")] + remarks)
            let suggestion = objection == nil ? guess : objection?.suggestion
            if isWide {
                report(.refused, .undecided, block.line, message, suggest: suggestion)
            } else {
                omit(.block, .undecided, block.line, message, suggest: suggestion)
            }
        case .output:
            report(
                .note, .notRun, block.line,
                "not run: \(first) is treated as output; \(objection?.words ?? "if it is typed, set `run: always`")"
            )
        case .data:
            // Any other data block is meant to be applied, saved or typed, so skipping it is an omission.
            let isOnlyShown =
                ["mermaid", "log", "output"].contains(block.language) || manualLines[block.line] != nil
                || block.item.role == .human
                || rules.wording.cues(in: String(block.leadIn.suffix(80))).has(.output)
            omit(isOnlyShown ? nil : .block, .notRun, block.line, "not run: a block of \(block.language)")
        }
    }

    /// Reports prompts, which the standard reading would pass to bash although nobody types them.
    private mutating func questionLiteralReading(of block: CodeBlock, _ reading: BlockReading) {
        let wide = RunbookFinding.Suggestion.setting("reading", "wide")
        if let first = reading.prompts.keys.min() {
            report(
                .undrillable, .prompt, block.firstLine + first,
                "\(block.lines[first].quoted) begins with a prompt, which would run as a command, and so would "
                    + "pasted output; set `reading: wide`", suggest: wide)
        }
    }

    /// Reports the invisible characters in the typed lines, as the file has them: a person pastes those too.
    private mutating func questionCharacters(of block: CodeBlock, typed lines: [String], script: ShellScript)
    {
        for (offset, typed) in lines.enumerated() where !typed.trimmed.isEmpty {
            let line = block.firstLine + offset
            var written = outline.source.line(line)
            guard written.hasOddSpace else { continue }
            let comment = script.comments.first { script.line(at: $0.lowerBound) == offset }
            if let marks = comment.map({ script.text($0).count { $0 == "#" } }) {
                let starts = written.indices.filter { written[$0] == "#" }.suffix(marks)
                written = written[..<(starts.first ?? written.endIndex)]
            }
            let isMessage =
                typed.trimmed.begins(withAnyOf: ["echo ", "printf "])
                && !typed.contains(where: "|>;&".contains)
            let found = written.invisibleCharacters
            // The wide reading has made each space an ordinary one.
            let harmful = found.first { !isMessage && (!$0.properties.isWhitespace || typed.hasOddSpace) }
            guard let scalar = harmful ?? found.first else { continue }
            report(
                harmful == nil ? .note : .undrillable, .syntax, line,
                "this command \(YAMLError.complaint(about: scalar))")
        }
    }

    /// Reports a block that would run, although its fence or its content suggests that it should not.
    private mutating func question(_ block: CodeBlock, script: ShellScript, lines: [String], rule: StepRule) {
        if script.statements.isEmpty {
            let hasPrompts = lines.contains { Prompt(root: $0) != nil }
            let weight: RunbookFinding.Weight =
                !hasPrompts && isWide && rule.decides ? .note : .undrillable
            report(
                weight, .doesNothing, block.firstLine,
                "the block has only comments, so nothing would be done; "
                    + (hasPrompts
                        ? "if `#` is root's prompt, set `on: MACHINE`" : "set `run: never`, or `manual`"),
                suggest: .rule(.block, line: block.line, hasPrompts ? "on: MACHINE" : "run: never"))
        }
        guard !rule.decides, Mark(block.item.item) == nil else { return }
        if let finding = FileContents(outline: outline).finding(for: block, typedAs: script) {
            findings.append(finding)
        }
        findings += CommentedSteps(in: block, typedAs: script, lines: lines, wording: rules.wording).findings
        if let info = block.info, rules.wording.cues(in: info).isCertain(.warning) {
            report(
                rule.weight(ofDoubt: doubt), .doNotRun, block.line,
                "its fence excludes this block; \(Doubts.remedyForWarning)",
                suggest: .rule(.block, line: block.line, "run: never"))
        }
        let firstCommand = script.commands.first?.range.lowerBound ?? .max
        if script.comments.contains(where: { $0.lowerBound < firstCommand && script.text($0).hasPrefix("#!") }
        ) {
            let objection = prohibitions.objection(to: lines, in: .block, at: block.line)
            report(
                rule.weight(ofDoubt: doubt), .undecided, block.line,
                "with its `#!` line, this may be the text of a file and not what is typed; "
                    + (objection?.words ?? "set `run: always` or `run: never`"),
                suggest: .rule(.block, line: block.line, "run: never"))
        }
    }

    /// Gives each entry the last remark that names its place, or else the last one that mentions a place.
    private mutating func notePlaces(of remarks: [Remark]) {
        for remark in remarks
        where !remark.namesPlace && remark.cues.has(.mention) && remark.position != .apart {
            for index in entries.on(remark.subject, by: \.step.position).indices
            where !entries[index].isMarked {
                entries[index].place = remark
            }
        }
        // From the last remark to the first, so that each entry is visited once.
        var placed = RangeSet<Int>()
        for remark in remarks.reversed() where remark.namesPlace {
            let reach = entries.on(remark.reach, by: \.step.position).indices
            for index in RangeSet(reach).subtracting(placed).ranges.joined() { entries[index].place = remark }
            placed.insert(contentsOf: reach)
        }
    }

    // MARK: Prose

    private mutating func plan(_ prose: Prose) {
        let rule = rules.rule(at: prose.line)
        guard rule.run != .never else { return }
        let typed = prose.code.map { Prompt($0)?.typed ?? $0 }
        let commands = typed.filter { Vocabulary.isCommand($0) && ($0.has(" ") || $0.hasSuffix(".sh")) }
        let hasBlock = !outline.blocks.on(prose.lines, by: \.line).isEmpty
        let isChosen = rules.placed.on(prose.line...prose.line, by: \.lines.lowerBound)
            .contains { $0.subject == .prose && $0.rule.run == .always }
        if isChosen, !hasBlock, let block = StrayCommands(outline: outline, rules: rules).block(in: prose) {
            add(Self.item(prose.text, line: prose.line), rule: rule, at: prose.line, block: block)
        } else if isChosen, !hasBlock {
            guard !typed.isEmpty else {
                return report(
                    .refused, .setting, prose.line,
                    "`run: always` finds no command in backquotes and no block here; set `manual` instead")
            }
            for command in commands.isEmpty ? typed : commands {
                let block = Block(
                    file: outline.name, language: "", script: command + "\n", firstLine: prose.line,
                    lastLine: prose.line)
                add(Self.item(prose.text, line: prose.line), rule: rule, at: prose.line, block: block)
            }
        } else if isDescription(prose) {
            return
        } else if let command = commands.first ?? announcedCommand(among: typed, in: prose),
            !(prose.isMarked && hasBlock)
        {
            leaveOut(inline: command, among: typed, in: prose, hasBlock: hasBlock)
        } else if !prose.isMarked, !prose.isReference, rule.manual == nil, isStep(prose, hasBlock: hasBlock) {
            omit(
                prose.isNumbered ? .step : .instruction, .proseStep, prose.line,
                Self.withoutCommand(prose.text),
                suggest: .rule(.prose, line: prose.line, Self.manual))
        }
    }

    private mutating func leaveOut(
        inline command: String, among typed: [String], in prose: Prose, hasBlock: Bool
    ) {
        let forbidden = prohibitions.commands(forbiddenIn: prose)
        let isMention =
            hasBlock || forbidden.contains(command) || rules.rule(at: prose.line).manual != nil
            || rules.wording.cues(in: prose.text).has(.warning)
        let omission: RunbookFinding.Omission? = isMention ? nil : prose.isNumbered ? .step : .instruction
        let what = "not played: the inline command \(command.quoted)"
        if hasBlock {
            omit(omission, .inlineCommand, prose.line, "\(what); put it in a block if it is a step")
        } else if let other = forbidden.first, !forbidden.contains(command) {
            // A setting for the paragraph would run both.
            let remedy = "put it in a block if it is a step, since the text warns against \(other.quoted)"
            omit(omission, .inlineCommand, prose.line, "\(what); \(remedy)")
        } else if let objection = prohibitions.objection(to: typed, in: .prose, at: prose.line) {
            omit(
                omission, .inlineCommand, prose.line, "\(what); \(objection.words)",
                suggest: isMention ? nil : objection.suggestion)
        } else {
            omit(
                omission, .inlineCommand, prose.line, "\(what); if it is a step, set `run: always`",
                suggest: .rule(.prose, line: prose.line, "run: always"))
        }
    }

    /// Whether a paragraph is a list item that only describes what a command does, as after "The script will:".
    private func isDescription(_ prose: Prose) -> Bool {
        guard let above = prose.introduction, rules.wording.cues(in: above).has(.description) else {
            return false
        }
        return !rules.wording.cues(in: prose.text).has(.byHand)
    }

    /// Whether a paragraph tells a person to do something that no block does.
    private func isStep(_ prose: Prose, hasBlock: Bool) -> Bool {
        let cues = rules.wording.cues(in: prose.text)
        guard hasBlock else { return prose.isNumbered || cues.has(.instruction) || cues.has(.byHand) }
        return cues.has(.byHand) && !prose.text.hasSuffix(":")
    }

    /// The first text in backquotes that is a command of an unknown program, by its options or by the words before it.
    private func announcedCommand(among texts: [String], in prose: Prose) -> String? {
        // Each is searched in the whole paragraph, which may have thousands of them.
        texts.filter(Vocabulary.mayBeCommand).prefix(100).first { code in
            guard let above = prose.text.text(before: code) else { return false }
            let before = above.suffix(200).replacing("<code>", with: "").split(separator: " ").suffix(2)
            return code.has(" -") || rules.wording.cues(in: before.joined(separator: " ")).has(.command)
        }
    }

    private mutating func planItemsWithoutBlocks(manual: [RuleBook.Placed]) {
        var taken = Set(entries.map(\.step.line))
        for item in outline.markedItems where !taken.contains(item.line) {
            let rule = rules.rule(at: item.line)
            let isHeldBack = outline.prose.on(item.line...item.line, by: \.line).contains { prose in
                outline.blocks.on(prose.lines, by: \.line).contains { rules.rule(at: $0.line).run == .never }
            }
            if rule.run == .never || item.role == .agent && (isHeldBack || manualLines[item.line] != nil) {
                continue
            }
            guard item.role == .human else {
                report(
                    .refused, .markdown, item.line,
                    "the [AGENT] item has no shell block with a command, so nothing would be done; "
                        + "give it a ```sh block, or mark it [HUMAN]")
                continue
            }
            add(item, rule: rule, at: item.line, block: nil)
        }
        taken = Set(entries.map(\.step.line))
        for line in manual.map(\.lines.lowerBound)
        where !taken.contains(line) && rules.rule(at: line).run != .never {
            let text =
                outline.prose.on(line...line, by: \.line).first?.text
                ?? outline.labels.on(line...line, by: \.line).first?.title
                ?? outline.blocks.on(line...line, by: \.line).first?.item.item
            add(Self.item(text ?? "", line: line), rule: rules.rule(at: line), at: line, block: nil)
        }
    }

    private static func item(_ text: String, line: Int) -> Step {
        Step(
            role: .agent, item: text, line: line, block: nil, expectedExits: ExpectedExits.announced(in: text)
        )
    }

    private mutating func add(
        _ item: Step, rule: StepRule, at line: Int, block: Block?, prompts: [Int: Prompt] = [:]
    ) {
        // All blocks of one manual step share its line, so that its minutes are counted once.
        let step = Step(
            role: rule.manual == nil ? item.role : .human, item: item.item,
            line: manualLines[line] ?? item.line,
            block: block, expectedExits: item.expectedExits, manual: rule.manual,
            watch: rule.watch ?? rules.settings.watchTime)
        let comments = block.map { Remark.comments(in: $0, wording: rules.wording) } ?? []
        let onPlaces = comments.filter(\.namesPlace).sorted { $0.reach.lowerBound < $1.reach.lowerBound }
        entries.append(
            Entry(
                step: step, rule: rule, prompts: prompts, line: line, comments: comments,
                commentsOnPlaces: onPlaces))
    }
}
