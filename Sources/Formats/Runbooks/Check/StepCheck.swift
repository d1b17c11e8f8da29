import Foundation

/// Finds what would go wrong when the steps of one section run in a profile's sandbox.
struct StepCheck {
    private(set) var findings: [RunbookFinding] = []
    private let section: Section
    private let profile: CheckedProfile
    /// The functions and aliases that earlier steps have defined.
    private var defined: Set<String> = []
    /// Whether the operator's shell may have left its home, or made files in it.
    private var hasMoved = false
    private var hasSourced = false
    /// Whether the block that is being checked has been reported as one for a machine.
    private var isMisplaced = false
    /// Whether `DOCKER_HOST` points the operator's `docker` to a remote engine.
    private let hasEngine: Bool
    private var hostCheck = HostCheck()
    private var pathCheck: PathCheck

    private static let manualWithAnswers = "manual: {minutes: 2, answers: [{prompt: PROMPT, type: [SECRET]}]}"

    init(section: Section, profile: CheckedProfile) {
        self.section = section
        self.profile = profile
        hasEngine = profile.variables.contains("DOCKER_HOST") || section.source.has("DOCKER_HOST")
        pathCheck = PathCheck(profile: profile)
        let played = Set(profile.playedItems.map(\.whitespaceNormalised))
        if profile.hasBase { findings += OwnersLines.values(for: section).map(\.finding) }
        var logins: Set<Login> = []
        for step in section.steps {
            checkManual(step, played: played)
            for login in step.logins where logins.insert(login).inserted {
                if let block = login.block { check(block, of: step, isOnMachine: false, isLogin: true) }
            }
            if let block = step.block {
                check(block, of: step, isOnMachine: !step.logins.isEmpty, isLogin: false)
            } else {
                _ = checkProduction([(step.line, step.item[...])])
            }
        }
    }

    private mutating func report(
        _ kind: RunbookFinding.Kind, _ line: Int, _ message: String,
        suggest suggestion: RunbookFinding.Suggestion? = nil,
        weight: RunbookFinding.Weight = .undrillable
    ) {
        findings.append(RunbookFinding(weight, kind, line: line, message, suggest: suggestion))
    }

    private mutating func checkManual(_ step: Step, played: Set<String>) {
        if let action = step.manual?.action, let known = profile.manualActions, !known.contains(action) {
            report(
                .manualStep, step.line,
                "`does: \(action)` is unknown; it is one of \(known.sorted().joined(separator: ", "))")
        } else if step.role == .human, step.manual == nil, !played.contains(step.item) {
            let asks = ShellScript(step.block?.script ?? "").commands.flatMap(Call.all).contains {
                $0.question != nil
            }
            report(
                .manualStep, step.line, "human.yml has no entry for \"\(step.item)\"; add one",
                suggest: .rule(.prose, line: step.line, asks ? Self.manualWithAnswers : StepPlan.manual))
        }
    }

    private mutating func check(_ block: Block, of step: Step, isOnMachine: Bool, isLogin: Bool) {
        for placeholder in block.placeholders {
            let text = "<\(placeholder.name)>"
            report(
                .placeholder, placeholder.line, Placeholder.unbound(text),
                suggest: .entry(of: "values", key: text, value: "VALUE"))
        }
        let script = ShellScript(block.script)
        let lines = block.script.lines
        let production = checkProduction(block.numberedLines)
        for (host, line) in hostCheck.hosts(in: block)
        where !profile.has(host: host) && !production.contains(where: { $0.has(host) }) {
            let isDownload =
                !LabNetwork.isAddress(host) && block.script.has(anyOf: ["http://\(host)", "https://\(host)"])
            reportHost(host, line: line, mayBeDownload: isDownload)
        }
        defined.formUnion(script.functions)
        isMisplaced = !isOnMachine && !isLogin && checkPlace(of: block, script: script)
        // One path is enough to show that a block is in the wrong place.
        var checksPaths = !isOnMachine && !isMisplaced && !isLogin
        let continuations = checkCharacters(of: script, firstLine: block.firstLine)
        let looks = lines.map { (isPrompt: Prompt($0) != nil, isCrontab: Vocabulary.isCrontab($0)) }
        for command in script.commands {
            let offset = script.line(at: command.range.lowerBound)
            let line = block.firstLine + offset
            // A prompt has its own finding.
            guard !looks[offset].isPrompt, !continuations.contains(line),
                checkIsShell(lines[offset], isCrontab: looks[offset].isCrontab, command: command, line: line)
            else { continue }
            let calls = Call.all(in: command)
            for call in calls {
                checkProgram(call, line: line, isOnMachine: isOnMachine || call.place == .host)
            }
            if checksPaths, findings.last?.line != line, !hasLogin(before: line),
                let finding = pathCheck.onOperatorSide(command, calls: calls, line: line)
            {
                findings.append(finding)
                checksPaths = false
            }
            let remote = calls.filter { $0.place == .host || $0.place == .here && isOnMachine }
            if let note = pathCheck.onMachine(remote, line: line) { findings.append(note) }
            for host in HostCheck.shareServers(in: calls)
            where !profile.has(host: host) && !production.contains(where: { $0.has(host) }) {
                reportHost(host, line: line)
            }
            if !isLogin { checkHabits(of: command, calls: calls, in: script, step: step, line: line) }
            remember(command, in: script, isOnMachine: isOnMachine)
        }
        guard let watch = step.watch, !isLogin else { return }
        for change in AdaptedScript(block.script, watch: watch).changes {
            findings.append(
                RunbookFinding(
                    .note, .endless, line: block.firstLine + change.line, "this command \(change.words)"))
        }
    }

    private mutating func remember(_ command: ShellScript.Command, in script: ShellScript, isOnMachine: Bool)
    {
        let name = command.words.first?.text ?? ""
        if name == "alias" { defined.formUnion(command.words.map { String($0.text.prefix { $0 != "=" }) }) }
        hasSourced = hasSourced || ["source", ".", "eval"].contains(name)
        let makesFiles =
            ["cd", "pushd", "tee", "tar", "scp", "git"].contains(name)
            || name == "cat" && script.text(command.range).has(">")
        hasMoved = hasMoved || !isOnMachine && makesFiles
    }

    /// Reports mistyped characters and too deep a nesting; returns the lines that were meant to continue the one before.
    private mutating func checkCharacters(of script: ShellScript, firstLine: Int) -> Set<Int> {
        if let offset = script.tooDeep {
            report(
                .syntax, firstLine + script.line(at: offset),
                "this command is nested deeper than the limit of \(ShellScanner.deepest) levels; split it")
        }
        var continuations: Set<Int> = []
        for (line, all) in Dictionary(
            grouping: script.mistypings, by: { firstLine + script.line(at: $0.offset) })
        {
            for same in Dictionary(grouping: all, by: \.kind).values {
                let one = same.first { !$0.isHarmless } ?? same[0]
                report(.syntax, line, one.message, weight: one.isHarmless ? .note : .undrillable)
                if one.kind == .spaceAfterBackslash { continuations.insert(line + 1) }
            }
        }
        return continuations
    }

    /// Whether a line is meant for a shell at all; reports it if not.
    private mutating func checkIsShell(
        _ text: String, isCrontab: Bool, command: ShellScript.Command, line: Int
    )
        -> Bool
    {
        let first = command.words.first?.text ?? ""
        let isPasted =
            command.isAlone
            && (first.count > 1 && first.hasSuffix(":")
                || first.utf8.first?.isUpperCase == true && !defined.contains(first))
        guard isCrontab || isPasted else { return true }
        report(
            .syntax, line,
            "\(text.quoted) is \(isCrontab ? "a line of a crontab" : "output or prose"), not a command; set `run: never`",
            suggest: .rule(.command, line: line, "run: never"))
        return false
    }

    // MARK: Programs

    /// The folders of the operator's side besides the home folder; nothing else of a host or a machine is there.
    private static let systemFolders = [
        "/usr/", "/bin/", "/sbin/", "/tools/", "/safe/", "/etc/", "/tmp/", "/dev/", "/home/operator/",
    ]

    private mutating func checkProgram(_ call: Call, line: Int, isOnMachine: Bool) {
        let program = call.program.text
        guard call.program.isLiteral, call.place != .container, !program.isEmpty,
            !defined.contains(program), isOnMachine || !isMisplaced
        else { return }
        if call.name == "ansible-playbook", !isOnMachine, !hasMoved,
            let path = call.arguments.last(where: { $0.has(".y") && isOutOfReach($0) })
        {
            report(.missingProgram, line, Self.outOfReach(path))
        }
        let isOwn = program.has("/") && !program.begins(withAnyOf: Self.systemFolders)
        let takesScript = Call.shells.contains(program) || ["source", ".", "python3"].contains(program)
        if let path = isOwn ? program : takesScript ? call.arguments.first : nil, !isOnMachine {
            checkScript(path, line: line)
        }
        guard !isOwn, !Vocabulary.builtins.contains(program) else { return }
        guard let programs = isOnMachine ? profile.machinePrograms : profile.operatorPrograms else { return }
        guard programs.has(program) == false else { return }
        let side = isOnMachine ? "on the machines" : "on the operator's side"
        let place = "on: \(profile.machineFiles?.machines(withProgram: call.name).only ?? "MACHINE")"
        let (fix, suggestion): (String, RunbookFinding.Suggestion) =
            if programs.has(call.name) == true {
                (
                    "it is installed as `\(call.name)`, so map the path to that name under `values`",
                    .entry(of: "values", key: program, value: call.name)
                )
            } else if !isOnMachine, profile.machinePrograms?.has(program) == true {
                (
                    "a machine has it, so set `\(place)` if it is typed there",
                    .rule(.block, line: line, place)
                )
            } else if !isOnMachine, profile.machinePrograms == nil, !call.isClient {
                (
                    "set `\(place)` if it is typed on a machine, or add it to the profile's `tools`",
                    .rule(.block, line: line, place)
                )
            } else {
                (
                    "add it to the profile's \(isOnMachine ? "`image` or " : "")`tools`, or set `run: never`",
                    .rule(.command, line: line, "run: never")
                )
            }
        findings.append(
            RunbookFinding(
                hasSourced && !program.has("/") ? .note : .undrillable, .missingProgram, line: line,
                "`\(program)` is not \(side); \(fix)",
                suggest: suggestion))
    }

    private mutating func checkScript(_ written: String, line: Int) {
        guard !written.begins(withAnyOf: ["-"] + Self.systemFolders), !written.has(anyOf: ["$", "\u{1}"])
        else { return }
        guard !written.hasPrefix("/") else {
            return report(
                .missingProgram, line,
                "`\(written)` is not on the operator's side; set `on: MACHINE` if it is typed there",
                suggest: .rule(.block, line: line, "on: MACHINE"))
        }
        let path = written.split(separator: "/").filter { $0 != "." && $0 != "~" }.joined(separator: "/")
        let isFromRepository = section.context.startsInRepository && !written.hasPrefix("~")
        if isFromRepository, isInRepository(path) { return }
        if path.hasPrefix("lab/"), !isFromRepository {
            guard let folder = profile.labFolder,
                !FileManager.default.fileExists(atPath: folder + path.dropFirst(3))
            else { return }
            return report(
                .missingProgram, line,
                "`\(written)` is not among the profile's files; add it, or correct the path")
        }
        // A step creates this script.
        guard !section.source.has(anyOf: [">" + written, "> " + written]) else { return }
        let exists = FileManager.default.fileExists(atPath: "\(section.context.folder)/\(path)")
        guard !exists || !isListed(path) else { return }
        if !exists, isFromRepository || isOutOfReach(path) {
            return report(
                .missingProgram, line,
                isFromRepository
                    ? "`\(written)` is not in the repository; a section starts in its top folder"
                    : Self.outOfReach(written),
                weight: hasMoved ? .note : .undrillable)
        }
        let message =
            exists
            ? "`\(written)` is beside the runbook, but not in the sandbox; name it under `files`"
            : "`\(written)` is not beside the runbook; put it there, and name it under `files`"
        findings.append(
            RunbookFinding(
                hasMoved ? .note : .undrillable, .missingProgram, line: line, message, suggest: .file(path)))
    }

    private func isListed(_ path: String) -> Bool {
        section.context.files.contains { path == $0 || path.hasPrefix($0 + "/") }
    }

    private func isInRepository(_ path: String) -> Bool {
        profile.labFolder.map { FileManager.default.fileExists(atPath: "\($0)/\(path)") } ?? false
    }

    /// Whether a path would be right if the section started in the repository.
    private func isOutOfReach(_ path: String) -> Bool {
        !section.context.startsInRepository && !isListed(path) && isInRepository(path)
    }

    private static func outOfReach(_ path: String) -> String {
        "`\(path)` is in ~/lab, but the section starts in the operator's home; "
            + "with `root: ../..` it starts in ~/lab"
    }

    // MARK: Hosts

    /// Whether a block on the operator's side is meant for a machine; reports that once, if no other finding does.
    private mutating func checkPlace(of block: Block, script: ShellScript) -> Bool {
        let calls = script.commands.flatMap { command in
            Call.all(in: command).filter { $0.place == .here }.map { (call: $0, range: command.range) }
        }
        guard
            let (call, range) = calls.first(where: \.call.administers)
                ?? calls.first(where: { $0.call.needsEngine && !hasEngine })
        else { return false }
        let line = block.firstLine + script.line(at: range.lowerBound)
        guard !hasLogin(before: line) else { return true }
        let what =
            call.administers
            ? "\(script.text(range).quoted) is typed on the operator's side, which has no root and no services"
            : "`\(call.name)` is typed on the operator's side, which runs no containers"
        let place = "on: \(machine(for: calls.map(\.call)) ?? "MACHINE")"
        report(
            .login, line, "\(what); set `\(place)`", suggest: .rule(.block, line: line, place))
        return true
    }

    /// The one machine that has a unit or a program which these calls use; nil if there is no single such machine.
    private func machine(for calls: [Call]) -> String? {
        guard let files = profile.machineFiles else { return nil }
        let units = calls.filter { ["systemctl", "journalctl", "service"].contains($0.name) }.flatMap(
            \.arguments)
        let owners = units.map(files.machines(withUnit:)) + calls.map { files.machines(withProgram: $0.name) }
        return Array(Set(owners.compactMap(\.only))).only
    }

    /// Reports the lines that name production, and returns the messages.
    private mutating func checkProduction(_ lines: [(line: Int, text: Substring)]) -> [String] {
        // Joins each line that ends in a backslash with the next one, as a shell does.
        let joined: [(first: Int, text: String)] = lines.enumerated().reduce(into: []) { whole, next in
            if whole.last?.text.hasSuffix("\\") == true {
                whole[whole.count - 1].text.removeLast()
                whole[whole.count - 1].text += next.element.text
            } else {
                whole.append((next.offset, String(next.element.text)))
            }
        }
        return joined.compactMap { first, command in
            guard !command.hasPrefix("# not run: "), let message = profile.addressCheck(command) else {
                return nil
            }
            let own = lines[first...].prefix(50).first { profile.addressCheck(String($0.text)) == message }
            let host = HostCheck.hosts(in: command).first(where: message.has)
            report(
                .production, (own ?? lines[first]).line, message,
                suggest: host.map { .entry(of: "hosts", key: $0, value: "MACHINE") })
            return message
        }
    }

    private mutating func reportHost(_ host: String, line: Int, mayBeDownload: Bool = false) {
        let network = LabNetwork.isAddress(host) ? ", or name its network under `networks`" : ""
        let download =
            mayBeDownload ? ", or list it under `downloads.duringDrills` if it is a public site" : ""
        report(
            .unknownHost, line,
            "\(host) is not a machine of the lab; map it to a machine under `hosts`\(network)\(download)",
            suggest: .entry(of: "hosts", key: host, value: "MACHINE"))
    }

    // MARK: What needs a person

    private mutating func checkHabits(
        of command: ShellScript.Command, calls: [Call], in script: ShellScript, step: Step, line: Int
    ) {
        let text = script.text(command.range).quoted
        let words = command.words.map(\.text)
        let never = RunbookFinding.Suggestion.rule(.command, line: line, "run: never")
        if calls.contains(where: \.isEditor) {
            report(
                .needsPerson, line,
                "\(text) needs a person at the screen; make the change with a command, or set `run: never`",
                suggest: never)
        } else if step.role != .human, let question = calls.compactMap(\.question).first {
            report(
                .needsPerson, line, "\(text) asks a person for \(question); set `manual`, with its `answers`",
                suggest: .rule(.block, line: line, Self.manualWithAnswers))
        } else if !section.findings.on(line...line, by: \.line).contains(where: {
            $0.weight == .refused || $0.kind == .login
        }),
            !command.isInSubshell, calls.last?.opensShell == true
        {
            report(
                .needsPerson, line,
                "\(text) opens a prompt, and the lines after it would not be typed there; give it its command as an argument",
                suggest: never)
        }
        if words == ["exit"] || words == ["exit", "0"], !command.isInSubshell, !hasLogin(before: line) {
            report(
                .syntax, line,
                "\(text) would end the shell in the middle of the section, which fails the step; use `if`, or set `run: never`",
                suggest: never)
        }
        if command.isLoopCondition, words == ["true"] || words == [":"],
            script.programs.isDisjoint(with: ["break", "exit", "return"])
        {
            report(
                .endless, line, "this loop never ends; give it a `break`, or set `run: never`", suggest: never
            )
        }
        guard step.watch == nil else { return }
        let watch = RunbookFinding.Suggestion.setting("watch", "10s")
        if command.backgroundEnd != nil {
            guard script.programs.isDisjoint(with: ["wait", "kill"]) else { return }
            report(
                .background, line,
                "\(text) keeps running after its block, which fails the step; set `watch` to let it run until the section ends",
                suggest: watch)
        } else if calls.contains(where: { $0.neverEnds || $0.forwardsPort }) {
            report(.endless, line, "\(text) never ends; set `watch` to limit its time", suggest: watch)
        }
    }

    /// Whether a recent line already has a finding about where commands run, so that this line needs none.
    private func hasLogin(before line: Int) -> Bool {
        section.findings.on(max(0, line - 100)...line, by: \.line).contains {
            $0.kind == .login && !$0.isNote
        }
    }
}
