import Boundary
import DrillLab
import DrillManifest
import Evidence
import Judges
import Machines
import Operator
import Runbooks
import Synchronization

/// Follows sections of a runbook on the operator's side of the sandbox, and writes every event to the journal.
struct SectionPlayer: Sendable {
    let system: any RunningLab
    let journal: Journal
    let secrets: [String: String]
    let learnSecrets: @Sendable () -> Void
    let human: HumanTable
    let title: String
    let stepDeadline: Duration
    let say: @Sendable (String) -> Void
    /// Wrong values that the simulated operator types in place of secrets, by the secret's name; only tests set this.
    var slips: [String: String] = [:]
    /// Receives the steps' output in place of the local log if it may quote a backup of production; otherwise nil.
    var backupOutput: BackupOutput?
    /// A check that must succeed before the simulated operator touches a machine.
    var beforeTouchingMachines: @Sendable () async throws -> Void = {}
    /// Whether the operator goes on to the next step, given the number of finished steps.
    var goesOn: @Sendable (Int) async -> Bool = { _ in true }

    /// Follows a section, or a part of one.
    ///
    /// - Returns: The outcome, and the reason to end the case. `ending` is nil if the whole section was followed.
    func follow(_ section: Section) async throws -> (outcome: SectionOutcome, ending: Objection?) {
        let launch = try ShellLaunch(
            in: system.sandbox.namespace, root: system.operatorRoot(isDrilled: true),
            folder: "\(system.sandbox.folder)/steps")
        let human = try simulatedHuman()
        let began = journal.elapsed
        // The callbacks below cannot end the case. So they store their errors for later.
        let firstJournalError = Mutex<(any Error)?>(nil)
        let manualStepObjection = Mutex<Objection?>(nil)
        // A step may create a new secret and print it, which must be known before its output is cut or written.
        let outcome = try await OperatorShell.with(launch, afterEachStep: learnSecrets) { shell in
            await SectionFollower.follow(
                section, in: shell, human: human,
                stepDeadline: stepDeadline,
                errands: { step in
                    do { return try await perform(step) } catch {
                        let objection = Self.objection(toManualStep: error, at: step)
                        manualStepObjection.withLock { stored in stored = objection }
                        throw error
                    }
                }, goesOn: goesOn
            ) { event in
                do { try journal.record(entry(for: event)) } catch {
                    firstJournalError.withLock { first in first = first ?? error }
                }
                report(event, in: section)
            }
        }
        if let error = firstJournalError.withLock({ $0 }) {
            throw DrillEnding.unproven("a step could not be written to the journal: \(error)")
        }
        if let objection = manualStepObjection.withLock(\.self) { return (outcome, objection) }
        return (outcome, await ending(of: outcome, in: section, began: began))
    }

    private func perform(_ step: ManualAction) async throws -> ManualActionReport {
        try await beforeTouchingMachines()
        return try await system.manualSteps.perform(step)
    }

    private func simulatedHuman() throws -> SimulatedHuman {
        do {
            return try SimulatedHuman(
                table: human, secrets: secrets, slip: { [slips] name, secret in slips[name] ?? secret })
        } catch {
            throw DrillEnding.unproven("\(error)")
        }
    }

    private func report(_ event: SectionEvent, in section: Section) {
        if case .stepStarted(let line, _, let item, _) = event {
            say("\(section.file):\(line) \(item.firstSentence)")
        } else if case .stepFinished(let step) = event {
            reportOutput(of: step, in: section)
        }
    }

    private func reportOutput(of step: StepRecord, in section: Section) {
        let output = "\(step.stdout)\n\(step.stderr)"
        if let backupOutput {
            backupOutput.add("--- \(section.file):\(step.line)\n\(output)")
        } else {
            Reporter.shared.quote(journal.redact(output), of: title)
        }
    }

    private func entry(for event: SectionEvent) -> JournalEntry {
        let mayQuoteBackup = backupOutput != nil
        guard mayQuoteBackup, case .stepFinished(var record) = event else { return JournalEntry(event) }
        record.stdout = CaseRecord.withheld
        record.stderr = ""
        return JournalEntry(.stepFinished(record))
    }

    /// Converts the error of a manual step into a reason to end the case; nil if the runbook may be to blame.
    private static func objection(toManualStep error: any Error, at step: ManualAction) -> Objection? {
        if let objection = error as? Objection { return objection }
        return ending(ofManualStep: error, at: step).map { Objection($0, cause: .section) }
    }

    /// Returns how the drill ends if a manual step failed because of this program or the host.
    ///
    /// Returns nil if the runbook may be to blame, for example if it switches on a machine without a disk.
    static func ending(ofManualStep error: any Error, at step: ManualAction) -> DrillEnding? {
        if let ending = error as? DrillEnding { return ending }
        if mayBeCausedByRunbook(error, at: step) { return nil }
        return .unproven("the simulated operator's manual step failed: \(error)")
    }

    private static func mayBeCausedByRunbook(_ error: any Error, at step: ManualAction) -> Bool {
        let isNewMachine = step == .replace
        switch error {
        case let error as MachineError:
            // The runbook is to blame only if it tries to switch on a machine whose disk the fault has destroyed.
            return error.isLostForGood
        case let error as ControlError:
            // If an existing machine does not boot, an earlier runbook step may have broken it. A replacement machine
            // is untouched, so the runbook cannot have broken that one.
            return error.guestDidNotComeUp && !isNewMachine
        case is WaitError, is BoundaryError:
            return false
        case is DrillError:
            // On a new machine, a `DrillError` means that `drillctl` could not install the operator's SSH key. The
            // runbook is not to blame for that.
            return !isNewMachine
        default:
            return true
        }
    }

    /// Returns why the section stopped early; nil if it was followed to its end.
    private func ending(of outcome: SectionOutcome, in section: Section, began: Duration) async -> Objection?
    {
        guard var explanation = outcome.explanation else { return nil }
        let now = journal.elapsed.seconds
        var expiredWait = outcome.secondsOfExpiredStep.map { seconds in
            Objection.Wait(from: now - seconds, to: now)
        }
        if case .failed = outcome.end, let step = outcome.steps.last {
            let cause = await StoppedStep(
                step: step, section: section, system: system, hasWaited: expiredWait != nil,
                secondsSinceSectionBegan: now - began.seconds
            ).cause()
            explanation = explanation + cause.explanation
            if cause.isCertain { expiredWait = nil }
        }
        return switch outcome.end {
        case .followed: nil
        case .failed, .notRun:
            .failed(
                .section, explanation, withoutOutput: outcome.failureWithoutOutput,
                after: expiredWait)
        case .unplayed: .unproven(.section, explanation)
        case .interrupted(let line): .unproven(.cutOff, "\(Verdict.wasCutOff) at \(outcome.file):\(line)")
        }
    }
}

extension String {
    fileprivate var firstSentence: Substring { prefixMatch(of: /.{20,}?[.?!](?= [A-Z`]|$)/)?.0 ?? self[...] }
}

extension SectionOutcome {
    /// Where and how the section ended early, without quoting any step's output; nil if no step failed.
    var failureWithoutOutput: Explanation? {
        guard case .failed(let line, _) = end else { return nil }
        let fact = steps.last?.exit.map { "the step failed with exit status \($0)" } ?? "the step did not end"
        return Explanation([fact], at: .init(file: file, line: line))
    }

    /// How long the failed step ran, if it hit the drill's timeout or its command's own timeout; otherwise nil.
    var secondsOfExpiredStep: Double? {
        guard case .failed = end, let step = steps.last else { return nil }
        // 124 is the exit status of `timeout`. Other programs, such as kubectl and ssh, print "timed out" at the end.
        let printedTimeout = [step.stdout, step.stderr].contains { $0.suffix(300).contains(/(?i)timed out/) }
        let hasTimedOut = step.hasExpired || step.exit == 124 || printedTimeout
        return hasTimedOut ? step.seconds : nil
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
            // The journal has no entry type for a manual step. So it is stored as a prompt (what the operator saw) with
            // an answer (what the operator did).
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
