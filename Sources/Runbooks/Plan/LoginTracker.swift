/// Follows a person from shell to shell through a section, and cuts blocks where the shell changes.
struct LoginTracker {
    /// Lines of a block, counted from 0, that are typed into one shell.
    private struct Part {
        let lines: ClosedRange<Int>
        let logins: [Login]
        /// Whether its last command takes the machine down.
        let disconnects: Bool
    }

    private(set) var steps: [Step] = []
    private(set) var findings: [Finding] = []
    private let setting: ValueSetting
    private let isWide: Bool
    /// The hosts in prompts that are the operator's own computer.
    private let operatorHosts: Set<String>

    private var logins: [Login] = []
    /// How many of the logins an `on` has made; `exit` does not leave those.
    private var base = 0
    private var place: String?
    /// The host in the last prompt; nil after a login or an `exit`, when the next prompt tells the shell's name.
    private var promptHost: String?
    /// The logins that only a prompt has shown, by host; they hold for the prompt's line alone.
    private var implied: [String: Login] = [:]
    private var wasDisconnected = false
    /// Whether nothing has been typed since the last login.
    private var isFresh = false

    init(_ entries: [StepPlan.Entry], setting: ValueSetting, isWide: Bool, operatorHosts: Set<String>) {
        self.setting = setting
        self.isWide = isWide
        self.operatorHosts = operatorHosts
        for entry in entries { follow(entry) }
    }

    private mutating func follow(_ entry: StepPlan.Entry) {
        guard let written = entry.step.block else { return steps.append(entry.step) }
        let block = setting.applied(to: written)
        move(to: entry.rule.on, for: block)
        let script = ShellScript(block.script)
        guard isWide || entry.rule.on != nil || entry.rule.run == .always || !logins.isEmpty else {
            nameLogins(in: script, of: block)
            return add(entry.step, block: block, logins: [])
        }
        if logins.count > base, let login = logins.last {
            note(
                block.firstLine,
                "still typed \(Self.place(logins)): no `exit` since line \(login.line); "
                    + "if not, say `on: operator`")
        }
        if script.statements.isEmpty { return add(entry.step, block: block, logins: []) }
        let (scriptLines, writtenLines) = (block.script.lines, block.written?.lines)
        let all =
            script.statements[0].lines.lowerBound...script.statements.map(\.lines.upperBound).reduce(0, max)
        for part in parts(of: script, block: block, entry: entry) {
            var step = entry.step
            // What ssh exits with when the machine goes down under it
            if part.disconnects { step.expectedExits.insert(255) }
            add(
                step,
                block: part.lines == all ? block : block.part(part.lines, of: scriptLines, writtenLines),
                logins: part.logins)
        }
    }

    /// Cuts a block at each login, `exit` and change of prompt; those lines are in no part.
    private mutating func parts(of script: ShellScript, block: Block, entry: StepPlan.Entry) -> [Part] {
        let (scriptLines, writtenLines) = (block.script.lines, block.written?.lines)
        let comments = script.comments.map {
            (line: block.firstLine + script.line(at: $0.lowerBound), text: script.text($0))
        }
        let remarks = [(line: min(entry.step.line, block.firstLine), text: entry.step.item)] + comments
        var parts: [Part] = []
        var (isCut, lastLine) = (true, -1)
        for statement in script.statements {
            let offset = statement.lines.lowerBound
            let line = block.firstLine + offset
            defer { lastLine = block.firstLine + statement.lines.upperBound }
            let current = shell(for: entry.prompts[line], line: line, block: block)
            let written = writtenLines?[offset] == scriptLines[offset] ? nil : writtenLines?[offset]
            if let command = script.only(in: statement),
                changeShell(by: command, in: script, of: block, written: written)
            {
                isCut = true
                continue
            }
            let commands = script.commands[statement.commands]
            let isPlaced = entry.rule.on != nil || entry.prompts[line]?.host != nil
            if !isPlaced, commands.last?.words.first?.text != "ssh" {
                questionPlace(remarks.on(lastLine...max(lastLine, line), by: \.line), at: line)
            }
            refuseOtherShells(in: commands, of: script, line: line)
            isFresh = false
            wasDisconnected = !current.isEmpty && commands.flatMap(Call.all).contains(where: \.stopsMachine)
            let first = !isCut && parts.last?.logins == current ? parts.removeLast().lines.lowerBound : offset
            parts.append(
                Part(lines: first...statement.lines.upperBound, logins: current, disconnects: wasDisconnected)
            )
            isCut = wasDisconnected
            if wasDisconnected {
                logins = Array(logins.prefix(base))
                note(line, "the login ends with the machine; what follows is typed \(Self.place(logins))")
            }
        }
        return parts
    }

    private mutating func add(_ step: Step, block: Block, logins: [Login]) {
        var step = step
        (step.block, step.logins) = (block, logins)
        steps.append(step)
    }

    /// Starts where an `on` says, unless the block before had the same.
    private mutating func move(to new: String?, for block: Block) {
        guard new != place else { return }
        (place, logins, promptHost) = (new, [], nil)
        if let new, new != HostAlias.operatorSide {
            let isRoot = new.hasPrefix("root@")
            logins = [ssh(to: isRoot ? new.withoutUser : new, line: block.firstLine, like: block)]
            if isRoot { logins.append(Self.root(after: logins)) }
        }
        base = logins.count
    }

    /// The shell in which a statement is typed, as its prompt tells.
    private mutating func shell(for prompt: Prompt?, line: Int, block: Block) -> [Login] {
        guard let prompt else { return logins }
        var current = logins
        if let host = prompt.host, place == nil {
            if operatorHosts.contains(host) {
                if promptHost != host {
                    note(
                        line,
                        "the prompt's `\(host)` is taken for the operator's side; if not, name it under `hosts`"
                    )
                }
                (logins, current) = ([], [])
            } else if logins.isEmpty || host != promptHost ?? host {
                let destination = [prompt.isRoot ? nil : prompt.user, host].compactMap(\.self).joined(
                    separator: "@")
                let login = implied[destination] ?? ssh(to: destination, line: line, like: block)
                (implied[destination], logins, current) = (login, [], [login])
                if login.line == line { note(line, "typed \(Self.place(current)), as the prompt says") }
            }
            promptHost = host
        }
        // Root's own key is not the operator's, so root's prompt means the lab's user and `sudo`.
        guard prompt.isRoot, current.last?.block != nil else { return current }
        return current + [Self.root(after: current)]
    }

    /// Enters or leaves a shell if the command does.
    private mutating func changeShell(
        by command: ShellScript.Command, in script: ShellScript, of block: Block, written: String?
    ) -> Bool {
        let line = block.firstLine + script.line(at: command.range.lowerBound)
        let wasOnImplied = promptHost.map { logins.isEmpty && !operatorHosts.contains($0) } == true
        if command.words.count == 1, ["exit", "logout"].contains(command.words[0].text) {
            guard !logins.isEmpty || wasDisconnected || wasOnImplied else { return false }
            if logins.count > base { logins.removeLast() }
            promptHost = nil
            return true
        }
        let entered = Login.entered(by: command, in: script) { text in
            Block(
                file: block.file, language: "", script: text, firstLine: line, lastLine: line,
                written: written, settled: block.settled)
        }.map { Login(kind: $0, line: line) }
        guard let first = entered.first else { return false }
        if first.block != nil {
            // Few machines have keys for each other; a second login is made from a second window.
            (logins, base) = (entered, 0)
        } else if logins.isEmpty, wasOnImplied,
            let login = implied.first(where: { $0.key.withoutUser == promptHost })?.value
        {
            logins = [login] + entered
        } else if logins.isEmpty {
            findings.append(
                Finding(
                    .refused, .login, line: line,
                    "\(script.text(command.range).quoted) is typed on the operator's side, which has no other user; "
                        + "say on which machine with `on`", suggest: .rule(.block, line: line, "on: MACHINE"))
            )
            return true
        } else {
            logins += entered
        }
        (promptHost, wasDisconnected, isFresh) = (nil, false, true)
        note(line, "what follows is typed \(Self.place(logins)), until `exit`")
        return true
    }

    /// The standard reading runs the lines after a login on the operator's side, which nobody means.
    private mutating func nameLogins(in script: ShellScript, of block: Block) {
        for statement in script.statements {
            guard let command = script.only(in: statement),
                !Login.entered(by: command, in: script, block: { _ in block }).isEmpty
            else { continue }
            findings.append(
                Finding(
                    .blocking, .login, line: block.firstLine + statement.lines.lowerBound,
                    "\(script.text(command.range).quoted) has no command, so the next lines would run on the "
                        + "operator's side; set `reading: wide`", suggest: .setting("reading", "wide")))
        }
    }

    /// Refuses shells that cannot be followed: a container's, a database's, or one entered in the middle of a line.
    private mutating func refuseOtherShells(
        in commands: ArraySlice<ShellScript.Command>, of script: ShellScript, line: Int
    ) {
        for command in commands {
            let isLogin = !Login.entered(by: command, in: script) {
                Block(file: "", language: "", script: $0, firstLine: 0, lastLine: 0)
            }.isEmpty
            guard isLogin || Call.all(in: command).contains(where: \.opensShell) else { continue }
            findings.append(
                Finding(
                    .refused, .needsPerson, line: line,
                    "\(script.text(command.range).quoted) opens a prompt, and the lines after it would not be typed "
                        + "there; give it its command as an argument, or say `run: never`",
                    suggest: .rule(.command, line: line, "run: never")))
        }
    }

    /// Words such as "On the master node" say that a line belongs elsewhere, but not which machine that is.
    private mutating func questionPlace(_ remarks: ArraySlice<(line: Int, text: String)>, at line: Int) {
        for remark in remarks where Wording.namesPlace(remark.text) {
            let fits = Wording.isOperatorSide(remark.text) ? logins.isEmpty : isFresh && !logins.isEmpty
            guard !fits else { continue }
            findings.append(
                Finding(
                    .blocking, .login, line: remark.line,
                    "\(remark.text.quoted) names a place, and line \(line) is typed \(Self.place(logins)); "
                        + "say `on: MACHINE` or `on: operator`",
                    suggest: .rule(.block, line: line, "on: MACHINE")))
        }
    }

    private func ssh(to destination: String, line: Int, like block: Block) -> Login {
        let command = Block(
            file: block.file, language: "", script: "ssh \(destination)", firstLine: line, lastLine: line)
        return Login(kind: .ssh(setting.applied(to: command)), line: line)
    }

    private static func root(after logins: [Login]) -> Login {
        Login(kind: .user("root", isLoginShell: true), line: logins.last?.line ?? 0)
    }

    private mutating func note(_ line: Int, _ message: String) {
        findings.append(Finding(.note, .login, line: line, message))
    }

    private static func place(_ logins: [Login]) -> String {
        guard let host = logins.compactMap(\.host).last else { return "on the operator's side" }
        return "on \(host)" + (logins.last?.user.map { " as \($0)" } ?? "")
    }
}

extension Block {
    /// Some of its lines, counted from 0, as a block of their own.
    fileprivate func part(_ lines: ClosedRange<Int>, of script: [String], _ written: [String]?) -> Block {
        func text(_ all: [String]) -> String { all[lines].map { $0 + "\n" }.joined() }
        let before = written.map(text)
        return Block(
            file: file, language: language, script: text(script), firstLine: firstLine + lines.lowerBound,
            lastLine: firstLine + lines.upperBound, written: before == text(script) ? nil : before,
            settled: settled)
    }
}
