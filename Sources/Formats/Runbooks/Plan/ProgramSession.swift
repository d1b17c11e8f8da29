/// The lines that are typed into a program, from the command that opens it until it is left.
///
/// They become one step, in which the program reads them from a here-document. So it is one process, as it is for a
/// person: a transaction or a variable lasts from block to block. Each line keeps its number.
struct ProgramSession {
    /// The number of steps before this one.
    let index: Int
    /// Whether a step without a block has come since the program was opened.
    var isInterrupted = false
    private(set) var findings: [RunbookFinding] = []
    private var step: Step
    private let opening: Block
    private let isStrict: Bool
    /// The programs that are open, the outermost first.
    private var open: [Program] = []
    private var lines: [String] = []
    private var lastLine: Int
    private var input: Step.Input
    private var hasBegun = false
    /// Whether the last query still lacks its closing semicolon.
    private var goesOn = false

    /// - Parameter opening: The lines of the command that opens the program.
    init(_ program: Program, opening: Block, as step: Step, index: Int, isStrict: Bool) {
        self.step = step
        self.opening = opening
        self.index = index
        self.isStrict = isStrict
        lastLine = opening.lastLine
        input = Step.Input(program: program.name)
        enter(program, at: opening.firstLine)
        guard program.isShell else { return }
        let message = "what follows is typed in the \(program.name) until `exit`, without a terminal"
        findings.append(RunbookFinding(.note, .login, line: opening.firstLine, message))
    }

    /// Takes the lines of a block until the program is left.
    ///
    /// - Returns: The offset of the first line after the program was left; nil if it is still open.
    mutating func take(_ block: Block, of entry: StepPlan.Entry, operatorHosts: Set<String>) -> Int? {
        let written = block.script.lines.dropLast()
        let hasPrompts = written.contains { Program.query(after: $0) != nil }
        var isFirst = true
        for (offset, line) in written.enumerated() {
            guard let program = open.last else { return offset }
            let number = block.firstLine + offset
            let prompt = entry.prompts[number]
            if prompt?.host.map(operatorHosts.contains) == true { return offset }
            var text = line
            if !program.isShell {
                // Authors seldom write down the `\q` before the next command of the shell.
                if prompt != nil || !hasPrompts && !goesOn && !entry.isQueries && Vocabulary.isCommand(line) {
                    guard open.count > 1 else { return offset }
                    leave()
                } else if hasPrompts {
                    text = Program.query(after: line) ?? ""
                }
            }
            guard !text.trimmed.isEmpty, !text.trimmed.hasPrefix("#") else { continue }
            if isFirst { begin(block, of: entry, with: text, at: number) }
            isFirst = false
            typeIn(text, at: number)
        }
        return open.isEmpty ? written.count : nil
    }

    /// Leaves all open programs, and returns the finished step.
    mutating func end() -> Step {
        while !open.isEmpty { leave() }
        step.input = input
        step.block = Block(
            file: opening.file, language: opening.language, script: lines.map { $0 + "\n" }.joined(),
            firstLine: opening.firstLine, lastLine: lastLine, settled: opening.settled)
        return step
    }

    private mutating func begin(_ block: Block, of entry: StepPlan.Entry, with text: String, at line: Int) {
        input.beginnings.append(.init(line: line, text: text.trimmed))
        step.expectedExits.formUnion(entry.step.expectedExits)
        guard isInterrupted || entry.step.role == .human || step.role == .human else { return }
        refuse(
            line,
            "a manual step cannot run while the \(input.program) of line \(opening.firstLine) is open"
        )
    }

    private mutating func typeIn(_ text: String, at line: Int) {
        guard let program = open.last else { return }
        lastLine = max(lastLine, line)
        if program.isLeft(by: text) { return leave() }
        guard program.isShell else {
            goesOn = !text.trimmed.hasSuffix(";") && !text.trimmed.begins(withAnyOf: ["\\", "--"])
            return add(text, at: line)
        }
        let script = ShellScript(text)
        let calls = script.commands.flatMap(Call.all)
        if calls.contains(where: { $0.isEditor || $0.question != nil || $0.neverEnds }) {
            refuse(line, "\(text.quoted) needs a person, who cannot be simulated inside the \(program.name)")
        } else if program.name == "container", calls.first.map({ $0.isKubectl || $0.isDocker }) == true {
            findings.append(
                RunbookFinding(
                    .undrillable, .login, line: line,
                    "\(text.quoted) is typed in the container, with no `exit` since line \(opening.firstLine); "
                        + "if it is not meant for it, set `on: operator`",
                    suggest: .rule(.block, line: line, "on: operator")))
        }
        let strictness = isStrict && !hasBegun ? "set -e; " : ""
        hasBegun = true
        if let inner = script.commands.last.flatMap({ Program($0, in: script) }) {
            enter(inner, at: line, after: strictness)
        } else {
            add(strictness + text, at: line)
        }
    }

    private mutating func enter(_ program: Program, at line: Int, after prefix: String = "") {
        open.append(program)
        // With `-f`, psql names the line of an error.
        let strictness = isStrict && program.name == "psql" ? " -v ON_ERROR_STOP=1 -f -" : ""
        add("\(prefix)\(program.command)\(strictness) <<'\(delimiter)'", at: line)
        if program.isShell { hasBegun = false }
    }

    private mutating func leave() {
        // The shell of `kubectl debug` outlives the end of its input.
        if open.last?.isShell == true { lines.append("exit") }
        lines.append(delimiter)
        open.removeLast()
    }

    private var delimiter: String { "END_OF_INPUT_\(open.count)" }

    private mutating func add(_ text: String, at line: Int) {
        lines += Array(repeating: "", count: max(0, line - opening.firstLine - lines.count)) + text.lines
    }

    private mutating func refuse(_ line: Int, _ message: String) {
        findings.append(
            RunbookFinding(
                .refused, .needsPerson, line: line,
                "\(message); give the command to the program as an argument, or set `run: never`",
                suggest: .rule(.command, line: line, "run: never")))
    }
}
