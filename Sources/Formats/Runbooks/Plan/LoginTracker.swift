/// Follows a person from shell to shell through a section, and cuts blocks where the shell changes.
struct LoginTracker {
    /// Lines of a block, counted from 0, that are typed into one shell.
    private struct Part {
        let lines: ClosedRange<Int>
        let logins: [Login]
        /// Whether the part's last command reboots or stops the machine.
        let disconnects: Bool
    }

    /// How many programs one block may open; the rest of the block is read again after each.
    private static let mostPrograms = 50

    private(set) var steps: [Step] = []
    private(set) var findings: [RunbookFinding] = []
    private let setting: ValueSetting
    private let isWide: Bool
    private let isStrict: Bool
    /// The hosts in prompts that are the operator's own computer.
    private let operatorHosts: Set<String>
    /// The users who accept the operator's key; nil if they are not known.
    private let sshUsers: [String]?

    private var logins: [Login] = []
    /// How many of the logins come from an `on` setting; `exit` does not leave those.
    private var base = 0
    private var place: String?
    /// The host in the last prompt; nil after a login or an `exit`, when the next prompt tells the shell's name.
    private var promptHost: String?
    /// The logins that are known only from a prompt, by host; they apply only to the prompt's line.
    private var implied: [String: [Login]] = [:]
    private var wasDisconnected = false
    /// The program that is being typed into.
    private var session: ProgramSession?
    private var doubts = PlaceDoubts()

    init(
        _ entries: [StepPlan.Entry], setting: ValueSetting, isWide: Bool, isStrict: Bool,
        operatorHosts: Set<String>, sshUsers: [String]?
    ) {
        self.setting = setting
        self.isWide = isWide
        self.isStrict = isStrict
        self.operatorHosts = operatorHosts
        self.sshUsers = sshUsers
        for entry in entries { follow(entry) }
        endSession()
        findings += doubts.findings
    }

    private mutating func follow(_ entry: StepPlan.Entry) {
        guard let written = entry.step.block else {
            session?.isInterrupted = true
            return steps.append(entry.step)
        }
        var entry = entry
        entry.rule.on = entry.rule.on ?? machine(namedBefore: entry, written)
        if entry.rule.on != nil, entry.rule.on != place { endSession() }
        var rest: Block? = setting.applied(to: written)
        var programs = 0
        while let block = rest {
            if session != nil {
                programs += 1
                guard programs <= Self.mostPrograms else {
                    return findings.append(
                        RunbookFinding(
                            .refused, .needsPerson, line: block.firstLine,
                            "this block opens more than the limit of \(Self.mostPrograms) prompts; split it"))
                }
                guard let offset = session?.take(block, of: entry, operatorHosts: operatorHosts) else {
                    return
                }
                endSession()
                rest = block.rest(from: offset)
            } else if entry.isQueries {
                return findings.append(
                    RunbookFinding(
                        .note, .notRun, line: block.firstLine, "not run: no database client is open here"))
            } else {
                rest = typeIn(block, of: entry)
            }
        }
    }

    /// The machine that text such as "On `app`:" names for a block; nil if the runbook logs in by itself.
    private func machine(namedBefore entry: StepPlan.Entry, _ block: Block) -> String? {
        guard isWide, let machine = entry.place?.onlyMachine, session == nil, logins.isEmpty || place != nil,
            entry.prompts.values.allSatisfy({ $0.host == nil }),
            let first = ShellScript(block.script).commands.first(where: { !$0.words.isEmpty }),
            !Call.all(in: first).contains(where: {
                $0.name == "ssh" || $0.name == "scp" || $0.name.hasPrefix("ansible")
            })
        else { return nil }
        return machine
    }

    private mutating func endSession() {
        guard var ended = session else { return }
        session = nil
        steps.insert(ended.end(), at: ended.index)
        findings += ended.findings
    }

    /// Types a block into shells; if a command opens a program, returns the lines after it.
    private mutating func typeIn(_ block: Block, of entry: StepPlan.Entry) -> Block? {
        move(to: entry.rule.on, for: block)
        let script = ShellScript(block.script)
        guard isWide || entry.rule.on != nil || entry.rule.run == .always || !logins.isEmpty,
            let first = script.statements.first
        else {
            questionLiteralReading(of: script, block: block, entry: entry)
            add(entry.step, block: block, logins: [])
            return nil
        }
        let opener = script.statements.lazy.compactMap { statement in
            script.only(in: statement).flatMap { Program($0, in: script) }.map {
                (statement: statement, program: $0)
            }
        }.first
        let all = first.lines.lowerBound...script.statements.map(\.lines.upperBound).reduce(0, max)
        let before = script.statements.prefix { $0.commands != opener?.statement.commands }
        let cut = block.parts()
        for part in parts(before, of: script, block: block, entry: entry) {
            var step = entry.step
            // ssh exits with 255 when the machine goes down during the session.
            if part.disconnects { step.expectedExits.insert(255) }
            add(step, block: part.lines == all ? block : cut(part.lines), logins: part.logins)
        }
        guard let (statement, program) = opener else { return nil }
        let opening = cut(statement.lines)
        var step = entry.step
        step.logins = shell(for: entry.prompts[opening.firstLine], line: opening.firstLine, block: block)
        doubts.typed(
            script.commands[statement.commands], at: opening.firstLine, in: entry, logins: step.logins)
        session = ProgramSession(program, opening: opening, as: step, index: steps.count, isStrict: isStrict)
        return block.rest(from: statement.lines.upperBound + 1)
    }

    /// Splits statements into parts at each login, `exit` and change of prompt; login and `exit` lines are dropped.
    private mutating func parts(
        _ statements: ArraySlice<ShellScript.Statement>, of script: ShellScript, block: Block,
        entry: StepPlan.Entry
    ) -> [Part] {
        let scriptLines = block.script.lines
        let writtenLines = block.written?.lines
        var parts: [Part] = []
        var isCut = true
        for statement in statements {
            let offset = statement.lines.lowerBound
            let line = block.firstLine + offset
            let current = shell(for: entry.prompts[line], line: line, block: block)
            let written = writtenLines?[offset] == scriptLines[offset] ? nil : writtenLines?[offset]
            if let command = script.only(in: statement),
                changeShell(by: command, in: script, of: block, written: written)
            {
                doubts.shellChanged(at: line, in: entry)
                isCut = true
                continue
            }
            let commands = script.commands[statement.commands]
            doubts.typed(commands, at: line, in: entry, logins: current)
            refuseOtherShells(in: commands, of: script, line: line)
            wasDisconnected = !current.isEmpty && commands.flatMap(Call.all).contains(where: \.stopsMachine)
            let first = !isCut && parts.last?.logins == current ? parts.removeLast().lines.lowerBound : offset
            parts.append(
                Part(lines: first...statement.lines.upperBound, logins: current, disconnects: wasDisconnected)
            )
            isCut = wasDisconnected
            if wasDisconnected { logins = Array(logins.prefix(base)) }
        }
        return parts
    }

    private mutating func add(_ step: Step, block: Block, logins: [Login]) {
        var step = step
        step.block = block
        step.logins = logins
        steps.append(step)
    }

    /// Logs in to the place that an `on` setting names, unless the previous block had the same `on`.
    private mutating func move(to new: String?, for block: Block) {
        guard new != place else { return }
        place = new
        logins = []
        promptHost = nil
        if let new, new != HostAlias.operatorSide {
            logins = way(to: new, line: block.firstLine, like: block)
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
                    let message =
                        "the prompt's `\(host)` is treated as the operator's side; if that is wrong, name it under `hosts`"
                    findings.append(RunbookFinding(.note, .login, line: line, message))
                }
                logins = []
                current = []
            } else if logins.isEmpty || host != promptHost ?? host {
                let destination = [prompt.isRoot ? nil : prompt.user, host].compactMap(\.self).joined(
                    separator: "@")
                current = implied[destination] ?? way(to: destination, line: line, like: block)
                implied[destination] = current
                logins = []
            }
            promptHost = host
        }
        if let user = prompt.user, !prompt.isRoot, sshUsers?.contains(user) == false, !logins.isEmpty,
            let host = current.last?.host
        {
            let message =
                "the prompt names `\(user)`, but no step has changed to that user; if that matters, set `on: \(user)@\(host)`"
            findings.append(RunbookFinding(.note, .login, line: line, message))
        }
        // The operator has no key for root, so a root prompt means a login as the lab's user and then `sudo`.
        guard prompt.isRoot, current.last?.block != nil else { return current }
        return current + [Self.root(after: current)]
    }

    /// Enters or leaves a shell if the command does so, and returns whether it does.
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
            logins = entered
            base = 0
        } else if logins.isEmpty, wasOnImplied,
            let login = implied.first(where: { $0.key.withoutUser == promptHost })?.value.first
        {
            logins = [login] + entered
        } else if logins.isEmpty {
            findings.append(
                RunbookFinding(
                    .refused, .login, line: line,
                    "\(script.text(command.range).quoted) is typed on the operator's side, which has no other user; "
                        + "choose a machine with `on`", suggest: .rule(.block, line: line, "on: MACHINE"))
            )
            return true
        } else {
            logins += entered
        }
        promptHost = nil
        wasDisconnected = false
        return true
    }

    /// Reports logins under the standard reading, which would wrongly run the lines after them on the operator's side.
    private mutating func questionLiteralReading(of script: ShellScript, block: Block, entry: StepPlan.Entry)
    {
        for statement in script.statements {
            let line = block.firstLine + statement.lines.lowerBound
            doubts.typed(script.commands[statement.commands], at: line, in: entry, logins: [])
            guard let command = script.only(in: statement),
                Login.isOne(command, in: script) || Program(command, in: script) != nil
            else { continue }
            findings.append(
                RunbookFinding(
                    .undrillable, .login, line: line,
                    "\(script.text(command.range).quoted) has no command, so the next lines would run on the "
                        + "operator's side; set `reading: wide`", suggest: .setting("reading", "wide")))
        }
    }

    /// Refuses shells that cannot be followed: one that is entered in the middle of a line, or that reads no input.
    private mutating func refuseOtherShells(
        in commands: ArraySlice<ShellScript.Command>, of script: ShellScript, line: Int
    ) {
        for command in commands {
            guard Login.isOne(command, in: script) || Call.all(in: command).last?.opensShell == true else {
                continue
            }
            findings.append(
                RunbookFinding(
                    .refused, .needsPerson, line: line,
                    "\(script.text(command.range).quoted) opens a prompt, and the lines after it would not be typed "
                        + "there; give it its command as an argument, or set `run: never`",
                    suggest: .rule(.command, line: line, "run: never")))
        }
    }

    /// The logins that lead to `host` or `user@host`.
    ///
    /// A user without the operator's key is reached with `sudo`.
    private func way(to destination: String, line: Int, like block: Block) -> [Login] {
        let direct = ssh(to: destination, line: line, like: block)
        let user = String(destination.prefix { $0 != "@" })
        // An entry of `hosts` may have replaced the user.
        let lacksKey =
            direct.block?.script.hasPrefix("ssh \(user)@") == true && sshUsers?.contains(user) == false
        guard lacksKey || destination.hasPrefix("root@") else { return [direct] }
        let machine = user == "root" ? destination.withoutUser : direct.host ?? destination.withoutUser
        return [
            ssh(to: machine, line: line, like: block),
            Login(kind: .user(user, isLoginShell: true), line: line),
        ]
    }

    private func ssh(to destination: String, line: Int, like block: Block) -> Login {
        let command = Block(
            file: block.file, language: "", script: "ssh \(destination)", firstLine: line, lastLine: line)
        return Login(kind: .ssh(setting.applied(to: command)), line: line)
    }

    private static func root(after logins: [Login]) -> Login {
        Login(kind: .user("root", isLoginShell: true), line: logins.last?.line ?? 0)
    }
}
