/// The parts of a block that a person would type.
struct BlockReading {
    enum Nature {
        case commands
        case output
        /// Another language, such as YAML.
        case data
        /// It may be commands or output.
        case unclear
    }

    private static let shells: Set<String> = [
        "sh", "bash", "shell", "zsh", "ksh", "shell-script", "shellscript",
    ]
    private static let sessions: Set<String> = [
        "console", "shell-session", "shellsession", "sh-session", "bash-session", "terminal", "shell-console",
    ]
    private static let unnamed: Set<String> = ["", "text", "txt", "plain", "plaintext", "none"]
    private static let queries: Set<String> = [
        "sql", "psql", "pgsql", "postgres", "postgresql", "mysql", "redis",
    ]

    private(set) var nature = Nature.commands
    /// The block's lines without prompts, and blank where output was.
    private(set) var lines: [String]
    /// The prompts by line, counted from 0.
    private(set) var prompts: [Int: Prompt] = [:]
    /// The lines that were taken for output or for comments, though they read like commands.
    private(set) var doubtful: [Int] = []

    /// Reads a block; `isChosen` if the author has said that it runs.
    init(_ block: CodeBlock, isChosen: Bool, wording: Wording = Wording()) {
        lines = block.lines
        let language = block.language
        let isShell = Self.shells.contains(language)
        guard isShell || isChosen || Self.sessions.contains(language) || Self.unnamed.contains(language)
        else {
            nature = .data
            return
        }
        let statements = Self.firstLines(of: block.lines)
        // A line inside a here-document or a string is no prompt, but output before a prompt may open a quote.
        let isPasted = (isShell ? statements : block.lines).contains { Prompt($0) != nil }
        let hasRootPrompts =
            block.lines.contains { Prompt(root: $0) != nil }
            && (statements.isEmpty || !isShell && !statements.contains { Vocabulary.isCommand($0) })
        if isPasted || hasRootPrompts && (isChosen || Self.sessions.contains(language)) {
            readSession(block.lines, startsAsRoot: !isPasted)
        } else if !isChosen {
            let cues = wording.cues(in: String(block.leadIn.suffix(80)))
            nature = hasRootPrompts && !isShell ? .unclear : Self.nature(of: statements, isShell, cues)
        }
    }

    /// The lines, counted from 0, that do not look like commands in a block that has commands; otherwise empty.
    static func oddLines(of block: CodeBlock) -> [Int] {
        let starts = ShellScript(block.lines.joined(separator: "\n")).statements.map(\.lines.lowerBound)
        let commands = Set(starts.filter { Vocabulary.isCommand(block.lines[$0]) })
        return commands.allSatisfy { Vocabulary.isAssignment(block.lines[$0]) }
            ? [] : starts.filter { !commands.contains($0) }
    }

    /// Whether a block reads like what is typed into a database's client.
    static func isQueries(_ block: CodeBlock) -> Bool {
        if queries.contains(block.language) { return true }
        guard sessions.contains(block.language) || unnamed.contains(block.language),
            let first = block.lines.first(where: { !$0.trimmed.isEmpty })?.trimmed, Prompt(first) == nil
        else { return false }
        return Program.query(after: first) != nil || first.hasPrefix("\\")
            || block.lines.contains { $0.hasSuffix(";") }
    }

    private static func nature(of statements: [String], _ isShell: Bool, _ cues: Wording.Cues) -> Nature {
        let isAnnounced = cues.isCertain(.output)
        let commands = statements.filter { Vocabulary.isCommand($0) }
        let isPrinted = statements.contains { Vocabulary.isOutput($0) }
        if isShell { return commands.isEmpty && isAnnounced && isPrinted ? .unclear : .commands }
        let onlyAssigns = commands.allSatisfy(Vocabulary.isAssignment)
        if onlyAssigns, cues.has(.output) { return .output }
        if commands.isEmpty {
            return isPrinted || statements.allSatisfy(Vocabulary.isPath) ? .output : .unclear
        }
        let isPlain = commands.count == statements.count && !onlyAssigns
        return isPlain && !isAnnounced ? .commands : .unclear
    }

    /// The first line of each statement.
    private static func firstLines(of lines: [String]) -> [String] {
        ShellScript(lines.joined(separator: "\n")).statements.map { lines[$0.lines.lowerBound] }
    }

    /// Keeps only the statements after prompts in a pasted session, and blanks the output.
    private mutating func readSession(_ written: [String], startsAsRoot: Bool) {
        var isRoot = startsAsRoot
        lines = written.map { _ in "" }
        var index = 0
        var takesQueries = false
        while index < written.count {
            guard let prompt = Prompt(written[index]) ?? (isRoot ? Prompt(root: written[index]) : nil) else {
                if takesQueries, Program.query(after: written[index]) != nil {
                    lines[index] = written[index]
                } else if !takesQueries,
                    Vocabulary.isCommand(written[index]) && !Vocabulary.isAssignment(written[index])
                        || Prompt(root: written[index]) != nil
                {
                    doubtful.append(index)
                }
                index += 1
                continue
            }
            prompts[index] = prompt
            let typed = Self.statement(prompt.typed, goingOnIn: written[(index + 1)...])
            lines.replaceSubrange(index..<index + typed.count, with: typed)
            index += typed.count
            let script = ShellScript(typed.joined(separator: "\n"))
            let program = script.commands.last.flatMap { Program($0, in: script) }
            takesQueries = program?.isShell == false
            isRoot =
                prompt.isRoot || program?.isShell == true
                || script.commands.contains(where: Login.becomesRoot)
        }
    }

    /// The lines of the statement that begins with `first`, without the `> ` with which a shell asks for more.
    private static func statement(_ first: String, goingOnIn rest: ArraySlice<String>) -> [String] {
        // Doubling keeps the time linear, however long the output after a short command is.
        var count = 1
        while true {
            let more = rest.prefix(count).prefix { Prompt($0) == nil }
            let hasSecondPrompts = more.first.map { $0.hasPrefix("> ") || $0 == ">" } == true
            let lines =
                [first] + more.map { hasSecondPrompts && $0.hasPrefix(">") ? String($0.dropFirst(2)) : $0 }
            let statement = ShellScript(lines.joined(separator: "\n") + "\n").statements.first
            guard let span = statement?.lines, span.lowerBound == 0 else { return [first] }
            if span.upperBound < more.count || more.count < count { return Array(lines.prefix(span.count)) }
            count *= 2
        }
    }
}
