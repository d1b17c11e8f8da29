import DrillLab
import Evidence
import Judges
import Runbooks

/// Runs a section like an operator who is interrupted after each step and begins again.
///
/// The first pass runs step 1, the second pass runs steps 1 and 2, and so on. Each pass has a new shell, and its end
/// is called a break. A last pass runs the whole section again, and only that pass counts as recovery time. A variant
/// with a single break has just two passes.
struct StartingOver {
    let scenario: Scenario
    let plan: DrillPlan
    let player: SectionPlayer

    /// The only step after which the operator starts over, counted from 1; nil if that happens after every step.
    private var onlyBreak: Int? { plan.onlyBreak ?? plan.variant?.afterStep }
    private var isInterruptedAfterEveryStep: Bool { onlyBreak == nil }

    /// Returns the output of each step that ran.
    func follow(in lab: CaseContext, _ record: inout CaseRecord) async throws -> [String] {
        let began = lab.now
        let interrupted = try await followWithInterruptions(in: lab, &record)
        if isInterruptedAfterEveryStep { noteStepsWithoutInterruption(in: &record) }
        // Only the last pass counts as recovery time.
        record.draft.addWait(lab.now - began)
        record.section.humanSeconds = 0
        return try await interrupted.outputs + player.follow(interrupted.sectionToRepeat, filling: &record)
    }

    /// Runs all passes but the last one.
    ///
    /// - Returns: Each step's output, and the section without the finished steps that must not be repeated.
    private func followWithInterruptions(in lab: CaseContext, _ record: inout CaseRecord) async throws -> (
        outputs: [String], sectionToRepeat: Section
    ) {
        let stepCount = plan.section.steps.count
        let lastStepToRun = onlyBreak ?? stepCount
        var outputs: [String] = []
        var finishedSteps = 0
        var section = plan.section
        while finishedSteps < lastStepToRun {
            let removedSteps = stepCount - section.steps.count
            let repeatedSteps = finishedSteps - removedSteps
            let stoppingPlayer = playerThatStops(afterRepeating: repeatedSteps, in: lab)
            let stepOutputs = try await stoppingPlayer.follow(section, filling: &record)
            outputs += stepOutputs
            let newSteps = stepOutputs.count - repeatedSteps
            finishedSteps += newSteps
            if finishedSteps == stepCount { try await waitUntilRecovered(lab) }

            record.section.breaks.append(finishedSteps)
            lab.say("the operator starts over after step \(finishedSteps), in a new shell")
            section = sectionToRepeat(after: finishedSteps, notingIn: &record.draft)
        }
        return (outputs, section)
    }

    /// Returns a player that stops at the next break, which is normally after the first step that has not run before.
    private func playerThatStops(afterRepeating repeatedSteps: Int, in lab: CaseContext) -> SectionPlayer {
        let passBegan = lab.now
        var stoppingPlayer = player
        stoppingPlayer.goesOn = { [onlyBreak] stepsDone in
            if let lastStepToRun = onlyBreak { return stepsDone < lastStepToRun }
            let isStillRepeating = stepsDone < repeatedSteps
            if isStillRepeating { return true }
            let isBeforeFirstNewStep = stepsDone == repeatedSteps
            if isBeforeFirstNewStep {
                let secondsOfRepeating = (lab.now - passBegan) / Double(lab.slowdown)
                await lab.stepWatch.surveyIfSlow(secondsOfRepeating: secondsOfRepeating)
                return true
            }
            // After a step that has changed nothing, a break would cost time and test nothing new.
            return await lab.stepWatch.seesNoChange()
        }
        return stoppingPlayer
    }

    /// Waits until the lab is healthy and accepts writes, before the section runs for the last time.
    ///
    /// Without this wait, the drill could miss two mistakes:
    /// - A step works like a toggle: its second run breaks the lab, and its third run repairs the lab again.
    /// - The last run restores a backup again. That loses data only if clients have written since the previous restore.
    private func waitUntilRecovered(_ lab: CaseContext) async throws {
        try await Settle(fault: nil, expectation: scenario.expect, plan: plan).awaitService(in: lab)
    }

    private func sectionToRepeat(after finishedSteps: Int, notingIn verdict: inout Verdict) -> Section {
        var section = plan.section
        for step in plan.section.steps.prefix(finishedSteps) {
            if isSkipped(step, notingIn: &verdict) { section = section.removing(step: step) }
        }
        return section
    }

    private func noteStepsWithoutInterruption(in record: inout CaseRecord) {
        let interruptedAfter = record.section.breaks
        var lines: [String] = []
        for (index, step) in plan.section.steps.enumerated() where !interruptedAfter.contains(index + 1) {
            lines.append("\(step.position)")
        }
        guard !lines.isEmpty else { return }
        record.draft.note(
            "The section is slow, so the operator did not start over after the steps that were seen to change "
                + "nothing: line \(lines.joined(separator: ", ")). They were repeated all the same.")
    }

    /// Decides whether the operator skips a finished step when starting over, and explains that in the verdict.
    private func isSkipped(_ step: Step, notingIn verdict: inout Verdict) -> Bool {
        guard let once = step.once else { return false }
        let place = "\(plan.section.file):\(step.line)"
        if let warning = once.warning {
            verdict.noteOnce("\(place) was not repeated: \(once.reason) Its text says: \"\(warning)\"")
            return true
        }
        verdict.noteOnce("\(place) was repeated: \(OnceRule.lackOfWarning)")
        return false
    }
}

/// The phase that finds out which data the ledger's clients change by writing to the stores.
///
/// ``StepWatch`` needs this to tell those changes from the changes that a step of the runbook makes.
struct LearnUsualChanges: Phase {
    let cause = Verdict.Cause.start
    let plan: DrillPlan

    func run(in lab: CaseContext, _ record: inout CaseRecord) async {
        guard needsToKnowWhichStepsChangeLab, record.surveysData,
            let first = record.survey?.before
        else { return }
        await lab.stepWatch.learn(since: first) { try? await lab.system.survey(withData: true, after: first) }
    }

    private var needsToKnowWhichStepsChangeLab: Bool {
        guard let variant = plan.variant, variant.kind == .startedOver else { return false }
        let startsOverOnlyOneTime = plan.onlyBreak != nil || variant.afterStep != nil
        return !startsOverOnlyOneTime && plan.section.steps.count >= StepWatch.fewestSteps
    }
}
