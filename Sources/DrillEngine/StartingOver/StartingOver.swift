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

    /// Runs the section like an operator who is interrupted and starts over, and then runs it once to its end.
    ///
    /// - Returns: The output of each step that ran.
    func follow(in lab: CaseLab, _ record: inout CaseRecord) async throws -> [String] {
        let began = lab.now
        let interrupted = try await followWithBreaks(in: lab, &record)
        let restartsAfterEveryStep = onlyBreak == nil
        if restartsAfterEveryStep { noteStepsWithoutBreak(in: &record) }
        // Only the last run of the section counts as recovery time. So the interrupted runs are recorded as waiting
        // time, and the time of their manual steps is dropped.
        record.draft.addWait(lab.now - began)
        record.section.humanSeconds = 0
        return try await interrupted.outputs + player.follow(interrupted.sectionToRepeat, filling: &record)
    }

    /// Runs the section again and again, a little further each time: step 1, then steps 1 and 2, and so on.
    ///
    /// A "break" is the end of such a run, where the operator starts over. If `onlyBreak` is set, there is just one
    /// run.
    ///
    /// - Returns: The output of each step that ran, and the section to run after the last break.
    private func followWithBreaks(in lab: CaseLab, _ record: inout CaseRecord) async throws -> (
        outputs: [String], sectionToRepeat: Section
    ) {
        let stepCount = plan.section.steps.count
        let lastBreak = onlyBreak ?? stepCount
        var outputs: [String] = []
        var finishedSteps = 0
        var section = plan.section
        while finishedSteps < lastBreak {
            // `section` lacks the finished steps that must not be repeated, such as restoring a snapshot.
            let skippedSteps = stepCount - section.steps.count
            let repeatedSteps = finishedSteps - skippedSteps
            let passPlayer = playerForPass(repeating: repeatedSteps, in: lab)
            let passOutputs = try await passPlayer.follow(section, filling: &record)
            outputs += passOutputs
            let newSteps = passOutputs.count - repeatedSteps
            finishedSteps += newSteps
            if finishedSteps == stepCount { try await waitUntilRecovered(lab) }

            record.section.breaks.append(finishedSteps)
            lab.say("the operator starts over after step \(finishedSteps), in a new shell")
            section = sectionToRepeat(after: finishedSteps, notingIn: &record.draft)
        }
        return (outputs, section)
    }

    /// Returns a player that repeats the steps that have already run, runs one new step, and then stops.
    ///
    /// If the repeated steps were slow, the player saves time: it stops only after a new step that changes the lab.
    private func playerForPass(repeating repeatedSteps: Int, in lab: CaseLab) -> SectionPlayer {
        let passBegan = lab.now
        var passPlayer = player
        passPlayer.goesOn = { [onlyBreak] stepsDone in
            if let onlyBreak { return stepsDone < onlyBreak }
            let isStillRepeating = stepsDone < repeatedSteps
            if isStillRepeating { return true }
            let isBeforeFirstNewStep = stepsDone == repeatedSteps
            if isBeforeFirstNewStep {
                let secondsOfRepeating = (lab.now - passBegan) / Double(lab.slowdown)
                await lab.stepWatch.surveyIfSlow(secondsOfRepeating: secondsOfRepeating)
                return true
            }
            // Go on only if surveys show that the new step changed nothing. Without surveys, the player stops here.
            return await lab.stepWatch.seesNoChange()
        }
        return passPlayer
    }

    /// Waits until the lab is healthy and accepts writes, before the section runs for the last time.
    ///
    /// Without this wait, the drill could miss two mistakes:
    /// - A step works like a toggle: its second run breaks the lab, and its third run repairs the lab again.
    /// - The last run restores a backup again. That loses data only if clients have written since the previous restore.
    private func waitUntilRecovered(_ lab: CaseLab) async throws {
        try await Settle(fault: nil, expectation: scenario.expect, plan: plan).awaitService(in: lab)
    }

    /// Returns the section without the finished steps that must not be repeated.
    private func sectionToRepeat(after finishedSteps: Int, notingIn verdict: inout Verdict) -> Section {
        var section = plan.section
        for step in plan.section.steps.prefix(finishedSteps) {
            if isSkipped(step, notingIn: &verdict) { section = section.removing(step: step) }
        }
        return section
    }

    /// Adds a note to the verdict that lists each step after which the operator went on, and did not start over.
    ///
    /// To save time in a slow section, the operator does not start over after a step that changes nothing.
    private func noteStepsWithoutBreak(in record: inout CaseRecord) {
        var lines: [String] = []
        for (index, step) in plan.section.steps.enumerated() where !record.section.breaks.contains(index + 1)
        {
            lines.append("\(step.position)")
        }
        guard !lines.isEmpty else { return }
        record.draft.note(
            "The section is slow, so the operator did not start over after the steps that were seen to change "
                + "nothing: line \(lines.joined(separator: ", ")). They were repeated all the same.")
    }

    /// Decides whether the operator skips a finished step when starting over, and explains that in the verdict.
    ///
    /// The manifest can mark a step as `once`, which means that it must not be repeated. Since version 4 of the
    /// manifest's format (`schema: 4`), the mark counts only if the runbook's text also warns the reader.
    private func isSkipped(_ step: Step, notingIn verdict: inout Verdict) -> Bool {
        guard let once = step.once else { return false }
        let place = "\(plan.section.file):\(step.line)"
        if let warning = once.warning {
            verdict.noteOnce("\(place) was not repeated: \(once.reason) Its text says: \"\(warning)\"")
            return true
        }
        if scenario.declared?.trustsOnce == true {
            verdict.noteOnce("\(place) was not repeated: \(once.reason)")
            verdict.noteOnce("\(place) would be repeated with `schema: 4`: \(OnceRule.lackOfWarning)")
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

    /// Surveys the healthy lab a second time, to learn which data the ledger's clients change.
    ///
    /// Later, these changes are ignored when the drill asks whether a step of the runbook has changed the lab.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async {
        guard mayLeaveOutBreaks, record.surveysData,
            let system = lab.system as? any SurveyedSystem, let first = record.survey?.before
        else { return }
        await lab.stepWatch.learn(since: first) { try? await system.survey(withData: true, after: first) }
    }

    /// Whether the operator may save time by starting over only after the steps that change the lab.
    ///
    /// This applies to a long section, in the variant that would otherwise start over after every step.
    private var mayLeaveOutBreaks: Bool {
        guard let variant = plan.variant, variant.kind == .startedOver else { return false }
        let hasSingleBreak = plan.onlyBreak != nil || variant.afterStep != nil
        return !hasSingleBreak && plan.section.steps.count >= StepWatch.fewestSteps
    }
}
