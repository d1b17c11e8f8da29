package import Runbooks

/// Follows a section of the runbook in one shell, according to the runbook's settings.
package enum SectionFollower {
    /// Follows the section's steps in their order until one fails.
    ///
    /// Nothing is run unless every placeholder of every block is bound, every secret and file that the settings name is
    /// there, and the simulated human can play every [HUMAN] item.
    ///
    /// - Parameters:
    ///   - shell: A fresh shell; it cannot be used again after a failed step.
    ///   - stepDeadline: How long one step may take; after it the shell is killed.
    ///   - errands: Runs the manual actions of the human's table.
    ///   - onEvent: Called for each event as it happens, in order.
    package static func follow(
        _ section: Section, in shell: OperatorShell, human: SimulatedHuman,
        stepDeadline: Duration, errands: ManualActionRunner? = nil, onEvent: (SectionEvent) -> Void = { _ in }
    ) async -> SectionOutcome {
        await follow(
            section, in: shell, human: human, stepDeadline: stepDeadline,
            errands: errands,
            goesOn: { _ in true }, onEvent: onEvent)
    }

    /// Follows a section, but stops early if `goesOn`, called before each step with the number done, returns false.
    package static func follow(
        _ section: Section, in shell: OperatorShell, human: SimulatedHuman,
        stepDeadline: Duration, errands: ManualActionRunner?, goesOn: (Int) async -> Bool,
        onEvent: (SectionEvent) -> Void
    ) async -> SectionOutcome {
        var outcome = SectionOutcome(end: .followed, file: section.file, steps: [], humanMinutes: 0)
        let steps: [Step]
        do throws(RunbookError) {
            steps = try section.runnableSteps()
        } catch {
            outcome.end = .notRun(error.problems)
            return outcome
        }
        for step in steps where step.role == .human {
            let entry = human.entry(for: step)
            guard entry == nil || (entry?.action != nil && errands == nil) else { continue }
            outcome.end = .unplayed(line: step.line, item: step.item)
            return outcome
        }
        var runner = StepRunner(section: section, shell: shell, human: human, deadline: stepDeadline)
        let problems = runner.prepare(for: steps)
        guard problems.isEmpty else {
            outcome.end = .notRun(problems)
            return outcome
        }
        var turns: [Int: HumanTurn] = [:]
        for step in steps {
            guard await goesOn(outcome.steps.count) else { break }
            let entry = human.entry(for: step)
            // An item with several blocks has one manual action, and its answers continue from one block to the next.
            let begins = turns[step.line] == nil
            if let entry {
                if begins { outcome.humanMinutes += entry.minutes }
                turns[step.line] = human.turn(for: entry, after: turns[step.line])
            }
            onEvent(
                .stepStarted(
                    line: step.position, role: step.role, item: step.item,
                    command: runner.transcript(of: step)))
            if begins, let failed = await perform(of: entry, at: step, errands, onEvent: onEvent) {
                outcome.end = failed
                let reason =
                    if case .failed(_, let why) = failed { why } else {
                        "the run was stopped during this step"
                    }
                let record = StepRecord(step, notDone: reason)
                onEvent(.stepFinished(record))
                outcome.steps.append(record)
                break
            }
            let (record, end) = await runner.run(step, turn: turns[step.line], onEvent: onEvent)
            onEvent(.stepFinished(record))
            outcome.steps.append(record)
            outcome.end = end
            guard end == .followed else { break }
        }
        await runner.endForwardedPorts()
        return outcome
    }

    /// Runs the item's manual action, if it has one, before the human types; returns the section's end if that fails.
    private static func perform(
        of entry: HumanTable.Entry?, at step: Step, _ errands: ManualActionRunner?,
        onEvent: (SectionEvent) -> Void
    ) async -> SectionOutcome.End? {
        guard let action = entry?.action, let errands else { return nil }
        do {
            let report = try await errands(action)
            onEvent(.errandRun(line: step.position, saw: report.saw, did: report.did))
            return nil
        } catch is CancellationError {
            return .interrupted(line: step.position)
        } catch {
            return .failed(line: step.position, reason: "`\(action.rawValue)` could not be done: \(error)")
        }
    }
}
