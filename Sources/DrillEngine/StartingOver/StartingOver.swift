import Evidence
import Judges
import Runbooks

/// Follows step 1, then steps 1 and 2, and so on, and at last the whole section again, each time in a new shell.
///
/// A variant with a single break has only two such passes. Only the last pass is recovery time.
struct StartingOver {
    let scenario: Scenario
    let plan: DrillPlan
    let player: SectionPlayer

    /// Returns what each step printed.
    func follow(in lab: CaseLab, _ record: inout CaseRecord) async throws -> [String] {
        let steps = plan.section.steps
        let only = plan.onlyBreak ?? plan.variant?.afterStep
        let began = lab.now
        var outputs = [String]()
        var done = 0
        var section = plan.section
        while done < only ?? steps.count {
            // The finished steps that this pass repeats; steps marked `once` were removed from `section`.
            let repeated = done - (steps.count - section.steps.count)
            let passBegan = lab.now
            var breaking = player
            breaking.goesOn = { count in
                if let only { return count < only }
                if count == repeated {
                    await lab.stepWatch.begin(ifWorth: (lab.now - passBegan) / Double(lab.slowdown))
                }
                guard count > repeated else { return true }
                return await lab.stepWatch.seesNoChange()
            }
            let printed = try await breaking.follow(section, filling: &record)
            outputs += printed
            done = done + printed.count - repeated
            // Otherwise a step that undoes itself could be set right by the last pass, and a second restore would lose
            // new writes only by chance.
            if done == steps.count {
                try await Settle(fault: nil, expectation: scenario.expect, plan: plan).awaitService(in: lab)
            }
            record.section.breaks.append(done)
            lab.say("the operator starts over after step \(done), in a new shell")
            let skipped = steps.prefix(done).filter { step in isSkipped(step, notingIn: &record.draft) }
            section = skipped.reduce(plan.section) { remaining, step in remaining.removing(step: step) }
        }
        let unbroken = steps.indices.filter { index in !record.section.breaks.contains(index + 1) }
            .map { index in "\(steps[index].position)" }
        if only == nil, !unbroken.isEmpty {
            record.draft.note(
                "The section is slow, so the operator did not start over after the steps that were seen to change "
                    + "nothing: line \(unbroken.joined(separator: ", ")). They were repeated all the same.")
        }
        record.draft.addWait(lab.now - began)
        record.section.humanSeconds = 0
        return try await outputs + player.follow(section, filling: &record)
    }

    /// Whether an operator who has done a step skips it; the verdict says why.
    private func isSkipped(_ step: Step, notingIn verdict: inout Verdict) -> Bool {
        guard let once = step.once else { return false }
        let place = "\(plan.section.file):\(step.line)"
        let holds = once.warning != nil || scenario.declared?.trustsOnce == true
        if holds {
            let quote = once.warning.map { " Its text says: \"\($0)\"" } ?? ""
            verdict.noteOnce("\(place) was not repeated: \(once.reason)\(quote)")
        }
        if once.warning == nil {
            verdict.noteOnce(
                "\(place) \(holds ? "would be repeated with `schema: 4`" : "was repeated"): \(OnceRule.lackOfWarning)"
            )
        }
        return holds
    }
}

/// Learns what the clients change, in a case that starts over and may have to choose its breaks.
struct LearnUsualChanges: Phase {
    let cause = Verdict.Cause.start
    let plan: DrillPlan

    func run(in lab: CaseLab, _ record: inout CaseRecord) async {
        guard let variant = plan.variant, variant.kind == .startedOver,
            plan.onlyBreak ?? variant.afterStep == nil,
            plan.section.steps.count >= StepWatch.fewestSteps, record.surveysData,
            let system = lab.system as? any SurveyedSystem, let first = record.survey?.before
        else { return }
        await lab.stepWatch.learn(since: first) { try? await system.survey(withData: true, after: first) }
    }
}
