/// Finds the lines outside all blocks that read like commands, whatever markup is around them.
struct StrayCommands {
    let outline: Outline
    let rules: RuleBook

    /// A note for each, unless a finding names its line already or a setting decides about it.
    func findings(besides known: [Finding]) -> [Finding] {
        let taken = Set(known.map(\.line) + outline.blocks.flatMap { $0.line...max($0.line, $0.lastLine) })
        return outline.source.lines.indices.map { $0 + 1 }.compactMap { line in
            let rule = rules.rule(at: line)
            guard !taken.contains(line), rule.run == nil, rule.manual == nil,
                let command = command(in: String(outline.source.line(line).prefix(300)))
            else { return nil }
            return Finding(
                omitting: .instruction, .notRun, line: line,
                "not run: \(command.quoted) is part of the text; put it in a fence if it is a step")
        }
    }

    private func command(in line: String) -> String? {
        // What is in backquotes is reported with its paragraph.
        guard !line.has("`") else { return nil }
        let isDivided = line.trimmed.begins(withAnyOf: ["|", "<"])
        return (isDivided ? line.split { "|<>".contains($0) } : [line[...]]).lazy
            .map { $0.drop { $0.isWhitespace || $0.isNumber || ">-+*_.):$".contains($0) }.trimmed }
            .first { Vocabulary.isCommand($0) && Vocabulary.mayBeCommand($0) && !isSentence($0) }
    }

    /// Whether it is prose that happens to begin with a word such as "find" or "while".
    private func isSentence(_ text: String) -> Bool {
        let words = text.split(separator: " ").map(String.init)
        return words.contains { $0.count > 2 && $0.utf8.last?.isOne(of: ".,:") == true }
            || rules.wording.languages.contains { words.count(where: $0.common.contains) > 1 }
    }
}
