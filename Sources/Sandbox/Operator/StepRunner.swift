import Basics
import Boundary
import Foundation
import Runbooks

/// Runs the steps of one section with their values filled in, in the operator's shell or on a machine.
struct StepRunner {
    private let section: Section
    private let shell: OperatorShell
    private let human: SimulatedHuman
    private let deadline: Duration
    private let token = String(UInt64.random(in: .min ... .max), radix: 36)
    private var values: StepValues
    /// The variables that each shell has been given; a step may change them afterwards.
    private var exported: [[Login]: Set<String>] = [:]
    private var hasFilesToCopy = false
    private var hasStarted = false
    /// The shells on machines that have a forwarded port open.
    private var forwarding: Set<[Login]> = []

    init(section: Section, shell: OperatorShell, human: SimulatedHuman, deadline: Duration) {
        self.section = section
        self.shell = shell
        self.human = human
        self.deadline = deadline
        values = StepValues(section.context.values, human: human)
    }

    // MARK: Before the first step

    /// Hands the files beside the runbook to the shell, and returns all that is missing for these steps.
    mutating func prepare(for steps: [Step]) -> [RunbookProblem] {
        var problems = steps.flatMap { step in
            missing(for: step).map { RunbookProblem(file: section.file, line: step.position, message: $0) }
        }
        for path in section.context.files {
            do {
                try stage(path)
                hasFilesToCopy = true
            } catch {
                problems.append(
                    RunbookProblem(
                        file: section.file, line: nil,
                        message: "`files` names \(path), which cannot be copied from beside the runbook: "
                            + error.localizedDescription))
            }
        }
        return problems
    }

    private func missing(for step: Step) -> [String] {
        var messages: [String] = []
        var secrets = step.manual?.answers.flatMap(\.secrets) ?? []
        for value in values.needed(by: step) {
            guard case .secret(let name) = value.source else { continue }
            secrets.append(name)
            if let text = values[value], values.isSpelt(value, in: step), !StepValues.isPlainWord(text) {
                messages.append(
                    "the secret `\(name)` is not one plain word, so it cannot replace \(value.key); make it a variable"
                )
            }
        }
        for name in secrets {
            guard let secret = human.secret(named: name) else {
                messages.append(
                    "the secret store has no `\(name)`; it has \(human.secretNames.joined(separator: ", "))")
                continue
            }
            if secret.contains(where: \.isControl) {
                messages.append("`\(name)` in the secret store is not one plain line")
            }
        }
        if let action = step.manual?.action, ManualAction(rawValue: action) == nil {
            let known = ManualAction.allCases.map(\.rawValue).joined(separator: ", ")
            messages.append("`does: \(action)` is unknown; it is one of \(known)")
        }
        return messages
    }

    /// Copies a file into a newly named folder, since an earlier shell may have left links under any known name.
    private func stage(_ path: String) throws {
        let target = URL(filePath: "\(shell.folder)/.files-\(token)/\(path)")
        guard !FileManager.default.fileExists(atPath: target.path) else { return }
        try FileManager.default.createDirectory(
            at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
        try FileManager.default.copyItem(atPath: "\(section.context.folder)/\(path)", toPath: target.path)
    }

    // MARK: A step

    /// The step's script for the journal, below comments that say where it runs and how it differs from the text.
    func transcript(of step: Step) -> String {
        guard let block = step.block else { return "" }
        var comments: [String] = []
        if let host = step.host {
            comments.append("on \(host)" + (step.logins.last?.user.map { " as \($0)" } ?? ""))
        }
        for block in step.blocks {
            let written = (block.written ?? "").split(separator: "\n", omittingEmptySubsequences: false)
            let run = block.script.split(separator: "\n", omittingEmptySubsequences: false)
            for (offset, pair) in zip(written, run).enumerated()
            where block.written != nil && pair.0 != pair.1 {
                comments.append("line \(block.firstLine + offset) as written: \(pair.0)")
            }
        }
        for value in values.needed(by: step) {
            switch value.source {
            case .fixed(let text): comments.append("\(value.key) is \(text)")
            case .secret(let name): comments.append("\(value.key) is the secret \(name)")
            case .command(let command):
                comments.append(
                    "\(value.key) is \(values[value].map { "\($0.asQuote), " } ?? "")the output of: \(command)"
                )
            }
        }
        let changes = step.watch.map { AdaptedScript(block.script, watch: $0).changes } ?? []
        comments += changes.map { "line \(block.firstLine + $0.line) \($0.words)" }
        // Findings that did not stop this block from running are still shown in the transcript.
        comments += section.findings.filter {
            !$0.isNote && (block.firstLine - 1...block.lastLine).contains($0.line)
        }
        .map { "line \($0.line): \($0.message)" }
        return values.redacted(
            comments.map { "# \($0.replacing("\n", with: " "))\n" }.joined() + block.script)
    }

    mutating func run(
        _ step: Step, turn: HumanTurn?, onEvent: (SectionEvent) -> Void
    ) async -> (StepRecord, SectionOutcome.End) {
        guard let block = step.block else {
            var record = StepRecord(step)
            record.succeeded = true
            return (record, .followed)
        }
        do throws(OperatorError) {
            for value in values.needed(by: step) where values[value] == nil {
                values[value] = try await lookUp(value, for: step, block: block)
            }
            let adapted = step.watch.map { AdaptedScript(values.applied(to: block.script), watch: $0) }
            let turn = turn ?? (adapted?.wantsTerminal == true ? HumanTurn(prompts: []) { _ in "" } : nil)
            let task = task(for: step, block: block, adapted: adapted, onTerminal: turn != nil)
            let result = try await shell.run(task, turn: turn, deadline: deadline) { answer in
                onEvent(
                    .humanAnswered(line: step.position, prompt: answer.prompt, secretName: answer.secretName))
            }
            let record = record(step, task, result, turn: turn)
            if result.end == .cancelled { return (record, .interrupted(line: step.position)) }
            guard let line = record.failedLine, let reason = record.reason else { return (record, .followed) }
            return (record, .failed(line: line, reason: reason))
        } catch {
            let reason = values.redacted(error.description)
            return (
                StepRecord(step, notDone: reason),
                Task.isCancelled
                    ? .interrupted(line: step.position) : .failed(line: step.position, reason: reason)
            )
        }
    }

    private func record(_ step: Step, _ task: ShellStep, _ result: ShellStepResult, turn: HumanTurn?)
        -> StepRecord
    {
        let said = StepFailure.said(result, turn)
        var failure =
            StepFailure.of(task, result, turn: turn)
            ?? step.block.flatMap { .missingCommand(in: $0, of: task, result, said: said) }
        let notes = StatusNote.all(in: result, file: task.file)
        if let host = step.host, let local = failure {
            let line = task.isStrict ? notes.last?.line : nil
            failure = StepFailure(
                line: line ?? step.position,
                facts: ["on \(host): \(local.facts[0])"] + local.facts.dropFirst())
        }
        var record = StepRecord(step, script: transcript(of: step), result, turn: turn, failure: failure)
        record.lastError = turn == nil ? LastWords.of(said).map(values.redacted) : nil
        if let block = step.block {
            if let failure, task.isStrict {
                record.strictness = Strictness(of: block, result, said: said, failedAt: failure.line)
            }
            // The notes use the line of the psql command, so change `failedLine` to the SQL statement's only afterwards.
            record.account(for: step, block: block, notes: notes)
            if failure != nil, let line = PsqlError(in: said)?.line(in: block) {
                record.failedLine = line
            }
        }
        record.stdout = values.redacted(record.stdout)
        record.stderr = values.redacted(record.stderr)
        record.facts = record.facts?.map(values.redacted)
        record.reason = record.reason.map(values.redacted)
        return record
    }

    private mutating func task(for step: Step, block: Block, adapted: AdaptedScript?, onTerminal: Bool)
        -> ShellStep
    {
        let isStrict = section.context.shell == .strict
        var typed = ShellStep(
            file: block.file, firstLine: block.firstLine, lastLine: block.lastLine,
            script: adapted?.text ?? values.applied(to: block.script), expectedExits: step.expectedExits,
            isStrict: isStrict)
        if adapted != nil {
            typed.prelude = AdaptedScript.helpers + " "
            // A pager would wait for a key.
            if onTerminal { typed.prelude += "export PAGER=cat SYSTEMD_PAGER=cat; " }
        }
        var own = preparing() + (isStrict ? "" : "set +eEu +o pipefail; trap - ERR; ")
        // Allow leftover processes, as a person's terminal does.
        if !isStrict || adapted?.startsJobs == true { own += "__drill_alone=; " }
        guard !step.logins.isEmpty else {
            let trap = isStrict ? "" : "trap \(StatusNote.command(file: block.file).shellQuoted) ERR; "
            typed.prelude = own + typed.prelude + trap + StatementWatch.prelude(for: typed)
            return typed
        }
        typed.prelude += exports(to: step.logins)
        if adapted?.forwardsPort == true { forwarding.insert(step.logins) }
        var task = typed
        task.prelude = own
        task.script = RemoteShell(step.logins, token: token, values: values)
            .command(for: typed, onTerminal: onTerminal, startsJobs: adapted?.startsJobs == true)
        return task
    }

    /// What the operator's shell still needs: its folder, the files beside the runbook, and variables.
    private mutating func preparing() -> String {
        guard !hasStarted else { return exports(to: []) }
        hasStarted = true
        let copy = "cp -R --remove-destination \"$__drill_folder/.files-\(token)/.\" .; "
        return (section.context.startsInRepository ? "cd ~/lab; " : "") + (hasFilesToCopy ? copy : "")
            + exports(to: [])
    }

    private mutating func exports(to logins: [Login]) -> String {
        values.variables.filter { exported[logins, default: []].insert($0.name).inserted }
            .map { "export \($0.name)=\($0.text.shellQuoted); " }.joined()
    }

    /// Runs a value's command in the operator's shell, always strictly, since the step cannot run without the value.
    private mutating func lookUp(_ value: PlaceholderValue, for step: Step, block: Block)
        async throws(OperatorError) -> String?
    {
        guard case .command(let command) = value.source else { return nil }
        // Through a file, because a job in the background may print at the same time.
        let name = ".value-\(token)"
        let task = ShellStep(
            file: block.file, firstLine: block.firstLine, lastLine: block.firstLine,
            script: "(eval \(command.shellQuoted)) >\"$__drill_folder/\(name)\"\n", prelude: preparing())
        let result = try await shell.run(task, deadline: deadline)
        let file = SharedPath("\(shell.folder)/\(name)")
        defer { try? file.remove() }
        let what = "the command for \(value.key), `\(command)`,"
        if let failure = StepFailure.of(task, result, turn: nil) {
            throw OperatorError("\(what) failed: \(failure.reason)")
        }
        let text = ((try? file.text()) ?? "").trimmingCharacters(in: .whitespacesAndNewlines)
        guard !text.isEmpty else { throw OperatorError("\(what) printed nothing") }
        guard StepValues.arePlainWords(text) || !values.isSpelt(value, in: step) else {
            throw OperatorError(
                "\(what) printed `\(text.cleanPrefix(80))`; it must print one line of plain words")
        }
        return text
    }

    // MARK: After the last step

    /// Ends the ports that were forwarded on machines; those on the operator's side end with the shell.
    func endForwardedPorts() async {
        for logins in forwarding where !shell.isOver {
            let script = RemoteShell(logins, token: token, values: values).endingJobs + " || :\n"
            let task = ShellStep(file: section.file, firstLine: 1, lastLine: 1, script: script)
            _ = try? await shell.run(task, deadline: min(deadline, .seconds(30)))
        }
    }
}
