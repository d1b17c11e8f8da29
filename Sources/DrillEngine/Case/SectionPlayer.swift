import Boundary
import DrillManifest
import Evidence
import Judges
import Machines
import Operator
import Runbooks
import Synchronization

/// Follows sections of a runbook in the operator's private root, and journals every event.
struct SectionPlayer: Sendable {
    let system: any SystemUnderTest
    let journal: Journal
    /// The secrets that the simulated operator can type, by name.
    let secrets: [String: String]
    /// Has the journal redact the secrets that the sandbox has by now.
    let learnSecrets: @Sendable () -> Void
    let human: HumanTable
    /// How progress names the case.
    let title: String
    let stepDeadline: Duration
    let say: @Sendable (String) -> Void
    /// What `<placeholders>` stand for.
    var bindings: [String: String] = [:]
    /// What the simulated operator types instead of a secret, by its name.
    var slips: [String: String] = [:]
    /// If it is set, it gets what the steps print, and the journal gets no word of that.
    var backupOutput: BackupOutput?
    /// What must hold before the simulated operator touches a machine.
    var beforeTouchingMachines: @Sendable () async throws -> Void = {}
    /// Whether the operator does the next step, after so many.
    var goesOn: @Sendable (Int) async -> Bool = { _ in true }

    /// Follows a section, or a part of one.
    ///
    /// - Returns: The outcome, and how the case ends if the section was not followed to its end.
    func follow(_ section: Section) async throws -> (outcome: SectionOutcome, ending: Objection?) {
        let launch = try ShellLaunch(
            in: system.sandbox.namespace, root: system.operatorRoot(isDrilled: true),
            folder: "\(system.sandbox.folder)/steps")
        let human: SimulatedHuman
        do {
            human = try SimulatedHuman(
                table: self.human, secrets: secrets, slip: { [slips] in slips[$0] ?? $1 })
        } catch {
            throw DrillEnding.unproven("\(error)")
        }
        let unwritten = Mutex<(any Error)?>(nil)
        let ended = Mutex<Objection?>(nil)
        let outcome = try await OperatorShell.with(launch) { shell in
            await SectionFollower.follow(
                section, in: shell, human: human, bindings: bindings,
                stepDeadline: stepDeadline,
                errands: { step in
                    do {
                        if step.isAtTheMachines { try await beforeTouchingMachines() }
                        return try await system.perform(step)
                    } catch {
                        let ending = Self.ending(ofManualStep: error, at: step).map {
                            Objection($0, cause: .section)
                        }
                        ended.withLock { $0 = error as? Objection ?? ending }
                        throw error
                    }
                }, goesOn: goesOn
            ) { event in
                // A step may rotate a secret, and print it.
                if case .stepFinished = event { learnSecrets() }
                do { try journal.record(entry(for: event)) } catch {
                    unwritten.withLock { $0 = $0 ?? error }
                }
                if case .stepStarted(let line, _, let item, _) = event {
                    say("\(section.file):\(line) \(item.firstSentence)")
                } else if case .stepFinished(let step) = event {
                    report(step, in: section)
                }
            }
        }
        if let error = unwritten.withLock({ $0 }) {
            throw DrillEnding.unproven("a step could not be written to the journal: \(error)")
        }
        return (outcome, ended.withLock(\.self) ?? ending(of: outcome))
    }

    private func report(_ step: StepRecord, in section: Section) {
        let output = "\(step.stdout)\n\(step.stderr)"
        if let backupOutput {
            backupOutput.add("--- \(section.file):\(step.line)\n\(output)")
        } else {
            Reporter.shared.quote(journal.redact(output), of: title)
        }
    }

    private func entry(for event: SectionEvent) -> JournalEntry {
        guard backupOutput != nil, case .stepFinished(var record) = event else { return JournalEntry(event) }
        record.stdout = CaseRecord.withheld
        record.stderr = ""
        return JournalEntry(.stepFinished(record))
    }

    /// How the drill ends if a manual step failed because of the harness or the host.
    ///
    /// Nil if the runbook may be to blame, because it asked for something that cannot be done or left a machine unable
    /// to boot.
    static func ending(ofManualStep error: any Error, at step: ManualAction) -> DrillEnding? {
        switch error {
        case let ending as DrillEnding: ending
        case let error as MachineError where error.isLostForGood: nil
        // The runbook may have left the machine unable to boot. If a blank one does not boot, or another answer is
        // late, the host is in trouble.
        case let error as ControlError where error.guestDidNotComeUp && step != .replace: nil
        case is MachineError, is ControlError, is WaitError, is BoundaryError,
            // A blank machine could not be given the operator's key, which is the harness's job.
            is DrillError where step == .replace:
            .unproven("the simulated operator's manual step failed: \(error)")
        default: nil
        }
    }

    private func ending(of outcome: SectionOutcome) -> Objection? {
        guard var explanation = outcome.explanation else { return nil }
        let now = journal.elapsed.seconds
        let mayNeedTime = outcome.steps.last?.hasExpired == true && system is any ProbedSystem
        if mayNeedTime { explanation.next = "If the step needs more time, set the drill's `stepTimeout`." }
        return switch outcome.end {
        case .followed: nil
        case .failed, .notRun:
            .failed(
                .section, explanation, withoutOutput: outcome.failureWithoutOutput,
                after: outcome.secondsOfExpiredStep.map { .init(from: now - $0, to: now) })
        case .unplayed: .unproven(.section, explanation)
        case .interrupted(let line): .unproven(.cutOff, "\(Verdict.wasCutOff) at \(outcome.file):\(line)")
        }
    }
}

extension String {
    fileprivate var firstSentence: Substring { prefixMatch(of: /.{20,}?[.?!](?= [A-Z`]|$)/)?.0 ?? self[...] }
}

extension SectionOutcome {
    /// Where and how the section ended early, without a word that a step has printed; nil if no step failed.
    var failureWithoutOutput: Explanation? {
        guard case .failed(let line, _) = end else { return nil }
        let fact = steps.last?.exit.map { "the step failed with exit status \($0)" } ?? "the step did not end"
        return Explanation([fact], at: .init(file: file, line: line))
    }

    /// For how long the step that failed had run, if it only ran out of time: the drill's, or that of its own command.
    var secondsOfExpiredStep: Double? {
        guard case .failed = end, let step = steps.last else { return nil }
        // 124 is the status of `timeout`. Other programs, such as kubectl and ssh, say so in their last words.
        let hasSaidSo = [step.stdout, step.stderr].contains { $0.suffix(300).contains(/(?i)timed out/) }
        return step.hasExpired || step.exit == 124 || hasSaidSo ? step.seconds : nil
    }
}

extension Verdict.Step {
    init(_ record: StepRecord) {
        self.init(
            line: record.line, role: StepRole(record.role), command: record.command,
            exit: record.exit.map(Int.init), seconds: record.seconds)
    }
}

extension StepRole {
    fileprivate init(_ role: Role) {
        self =
            switch role {
            case .agent: .agent
            case .human: .human
            }
    }
}

extension JournalEntry {
    fileprivate init(_ event: SectionEvent) {
        self =
            switch event {
            case .stepStarted(let line, let role, _, let command):
                .stepStarted(.init(line: line, role: StepRole(role), command: command))
            case .humanAnswered(let line, let prompt, let secret):
                .humanAnswered(.init(line: line, prompt: prompt, gave: secret))
            case .errandRun(let line, let saw, let did):
                .humanAnswered(.init(line: line, prompt: saw, gave: did))
            case .stepFinished(let record):
                .stepFinished(
                    .init(
                        line: record.line, role: StepRole(record.role), command: record.command,
                        stdout: record.stdout, stderr: record.stderr, exit: record.exit.map(Int.init),
                        seconds: record.seconds, truncated: record.omittedBytes > 0))
            }
    }
}
