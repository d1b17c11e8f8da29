/// Finds the lines outside all blocks that read like commands, whatever markup is around them.
struct StrayCommands {
    let outline: Outline
    let rules: RuleBook

    /// A note for each stray command, unless its line already has a finding or is covered by a setting.
    func findings(besides known: [RunbookFinding], played: [Block], prohibitions: Prohibitions)
        -> [RunbookFinding]
    {
        let taken = Set(known.map(\.line) + outline.blocks.flatMap { $0.line...max($0.line, $0.lastLine) })
            .union(played.flatMap { $0.firstLine...max($0.firstLine, $0.lastLine) })
        var lastCommandLines: [Int: Int] = [:]
        func lastCommandLine(of prose: Prose) -> Int {
            let last = lastCommandLines[prose.line] ?? block(in: prose)?.lastLine ?? 0
            lastCommandLines[prose.line] = last
            return last
        }
        return outline.source.lines.indices.map { $0 + 1 }.compactMap { line in
            let rule = rules.rule(at: line)
            guard !taken.contains(line), rule.run != .never, rule.manual == nil,
                let command = command(in: String(outline.source.line(line).prefix(300)))
            else { return nil }
            let prose = outline.prose.on(0...line, by: \.line).last.flatMap { prose in
                outline.blocks.on(prose.lines, by: \.line).isEmpty && lastCommandLine(of: prose) >= line
                    ? prose : nil
            }
            let what = "not run: \(command.quoted) is part of the text"
            if let prose, let objection = prohibitions.objection(to: [prose.text], in: .prose, at: prose.line)
            {
                return RunbookFinding(
                    omitting: .instruction, .notRun, line: line, "\(what); \(objection.words)",
                    suggest: objection.suggestion)
            }
            let remedy =
                prose == nil ? "put it in a fence if it is a step" : "if it is a step, set `run: always`"
            return RunbookFinding(
                omitting: .instruction, .notRun, line: line,
                "\(what); \(remedy)",
                suggest: prose.map { .rule(.prose, line: $0.line, "run: always") })
        }
    }

    /// The lines of a paragraph from its first command to its next sentence; nil if it has none.
    func block(in prose: Prose) -> Block? {
        let next = outline.prose.on(prose.line + 1...Int.max, by: \.line).first?.line ?? .max
        let text = { (line: Int) in outline.source.line(line).trimmed }
        let own = prose.lines.prefix { $0 < next && !text($0).isEmpty }.drop { command(in: text($0)) == nil }
        guard !prose.isTable, let first = own.first, let opening = command(in: text(first)) else {
            return nil
        }
        let rest = own.dropFirst().map(text).prefix {
            !isSentence($0) && $0.first?.isUppercase != true || Vocabulary.isCommand($0)
        }
        let script = ([opening] + rest.map { Prompt($0)?.typed ?? $0 }).map { $0 + "\n" }.joined()
        return Block(
            file: outline.name, language: "", script: script, firstLine: first, lastLine: first + rest.count)
    }

    private func command(in line: String) -> String? {
        // What is in backquotes is reported with its paragraph.
        guard !line.has("`") else { return nil }
        let isDivided = line.trimmed.begins(withAnyOf: ["|", "<"])
        return (isDivided ? line.split { "|<>".contains($0) } : [line[...]]).lazy
            .map { $0.drop { $0.isWhitespace || $0.isNumber || ">-+*_.):$".contains($0) }.trimmed }
            .first { Vocabulary.isCommand($0) && Vocabulary.mayBeCommand($0) && !isSentence($0) }
    }

    /// Whether a text is prose that happens to begin with a word such as "find" or "while".
    private func isSentence(_ text: String) -> Bool {
        let words = text.split(separator: " ").map(String.init)
        return words.contains { $0.count > 2 && $0.utf8.last?.isOne(of: ".,:") == true }
            || rules.wording.languages.contains { words.count(where: $0.common.contains) > 1 }
    }
}
