import Evidence
import Machines
import Runbooks

extension CaseRun {
    /// Follows step 1, then steps 1 and 2, and so on, and at last the whole section again, each time in a new shell.
    ///
    /// A variant with a single break has only two such passes. Only the last pass is recovery time.
    ///
    /// - Returns: What each step printed.
    func followStartingOver() async throws -> [String] {
        let (steps, only, began) = (plan.section.steps, plan.variant?.afterStep, now)
        var (said, done, section) = ([String](), 0, plan.section)
        while done < only ?? steps.count {
            let (repeated, passBegan) = (done - (steps.count - section.steps.count), now)
            let printed = try await follow(section) { [stepWatch] count in
                if let only { return count < only }
                if count == repeated { await stepWatch?.begin(ifWorth: self.now - passBegan) }
                guard count > repeated else { return true }
                return await stepWatch?.seesNoChange() == true
            }
            (said, done) = (said + printed, done + printed.count - repeated)
            if done == steps.count { try await awaitService() }
            breaks.append(done)
            say("the operator starts over after step \(done), in a new shell")
            section = steps.prefix(done).filter(isSkipped).reduce(plan.section) { $0.removing(step: $1) }
        }
        let unbroken = steps.indices.filter { !breaks.contains($0 + 1) }.map { "\(steps[$0].position)" }
        if only == nil, !unbroken.isEmpty {
            noteOwnWords(
                "The section is slow, so the operator did not start over after the steps that were seen to change "
                    + "nothing: line \(unbroken.joined(separator: ", ")). They were repeated all the same.")
        }
        verdict.waitedSeconds = (((verdict.waitedSeconds ?? 0) + now - began) * 1000).rounded(.down) / 1000
        humanSeconds = 0
        return try await said + follow(section)
    }

    /// Learns what the clients change, in a case that may have to choose its breaks.
    func prepareStepWatch() async {
        guard let variant = plan.variant, variant.kind == .startedOver, variant.afterStep == nil,
            plan.section.steps.count >= StepWatch.fewestSteps, verdict.backups == nil,
            let system = system as? any SurveyedSystem, let (first, _) = firstSurvey
        else { return }
        stepWatch = await StepWatch(since: first, slowdown: system.sandbox.provider.slowdown) {
            try? await system.survey(withData: true, after: first)
        }
    }

    /// Whether an operator who has done a step skips it; the verdict says why.
    private func isSkipped(_ step: Step) -> Bool {
        guard let once = step.once else { return false }
        let place = "\(plan.section.file):\(step.line)"
        let holds = once.warning != nil || declared?.trustsOnce == true
        if holds {
            let quote = once.warning.map { " Its text says: \"\($0)\"" } ?? ""
            noteOwnWords("\(place) was not repeated: \(once.reason)\(quote)")
        }
        if once.warning == nil {
            noteOwnWords(
                "\(place) \(holds ? "would be repeated with `schema: 4`" : "was repeated"): \(OnceRule.lackOfWarning)"
            )
        }
        return holds
    }
}
