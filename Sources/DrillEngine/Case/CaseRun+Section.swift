import Boundary
import Evidence
import Foundation
import Operator
import Runbooks

extension CaseRun {
    /// Follows the section of the runbook to the letter.
    ///
    /// In a case with a relapse, the section is first followed up to a certain step. Then the relapse strikes, and the
    /// section is followed again from its beginning.
    ///
    /// If writes are lost that nobody can bring back, a step must say so: a runbook that hides a loss has failed.
    ///
    /// Before the human touches a machine, each of the fault's survivors must have acknowledged a write that was sent
    /// after the fault was confirmed. Redundant services must keep working without the broken part.
    public func followSection(of scenario: Scenario) async throws {
        course.phase = .health
        try await keepWorking(fault?.bystanders ?? [])
        if let relapse = scenario.relapse {
            guard let beginning = plan.section.ending(after: relapse.after) else {
                throw DrillEnding.unproven(
                    "no item of the section says \"\(relapse.after)\", after which this case injects the fault again"
                )
            }
            try await follow(beginning)
            _ = try await injectAndRecord(relapse.fault, from: "the middle of the recovery")
            _ = try await confirmAndRecord(relapse.fault)
        }
        expectation = scenario.expect
        let said = try await plan.variant?.kind == .startedOver ? followStartingOver() : follow(plan.section)
        try mark(.followed(.init(steps: verdict.steps.count)))
        // A lab that is still broken is the truer reason, so this one waits until the lab has settled.
        do { try scenario.lossNotice.map { try check($0, in: said) } } catch { silentLoss = error }
        course.healsItself = scenario.healsItself
        leaveToAPerson(scenario)
    }

    /// Leaves the recovery to a person instead of following the section.
    ///
    /// A person need not report lost writes in certain words, as the section must.
    public func leaveToAPerson(_ scenario: Scenario) {
        mayExceedBudget = scenario.lossNotice?.mayExceedBudget == true
        expectation = scenario.expect
        course.isFollowed = true
        if !plan.isByHand { followed = now }
    }

    private func check(_ notice: Scenario.LossNotice, in said: [String]) throws {
        guard said.contains(where: { $0.contains(notice.words) }) else {
            throw DrillEnding.failed(
                (backup == nil && system is any ProbedSystem ? "" : "writes are lost, but ")
                    + "no step of the section printed \"\(notice.words)\"")
        }
        guard let lastSurvivor = notice.lastSurvivor else { return }
        guard let time = lastSurvivor(said) else {
            throw DrillEnding.failed(
                "writes are lost, but no step of the section printed the time of the last surviving "
                    + "commit; see docs/runbooks.md")
        }
        reportedLoss = injectedAt.timeIntervalSince(time)
    }

    /// Follows the steps of a section, and returns what each of them printed.
    @discardableResult
    func follow(_ section: Section, while goesOn: @escaping @Sendable (Int) async -> Bool = { _ in true })
        async throws -> [String]
    {
        let survivors = fault?.survivors ?? []
        let player = SectionPlayer(
            system: system, journal: evidence.journal, secrets: secrets, learnSecrets: learnSecrets,
            human: plan.human, title: plan.title,
            stepDeadline: plan.stepDeadline, say: { self.say($0) }, bindings: plan.bindings,
            slips: plan.slips, withholdsOutput: withholdsOutput,
            beforeTouchingMachines: { try await self.keepWorking(survivors) }, goesOn: goesOn)
        (stage, course.phase) = ("the section could not be followed", .section)
        let (outcome, ending) = try await player.follow(section)
        stage = outcome.failureWithoutOutput ?? stage
        verdict.take(outcome)
        if outcome.steps.contains(where: \.succeeded) { course.hasSucceededStep = true }
        humanSeconds += outcome.humanMinutes * 60
        if let seconds = outcome.secondsOfExpiredStep { host.noteExpiredWait(since: now - seconds) }
        if let ending { throw ending }
        return outcome.steps.map(\.stdout)
    }

    /// Waits until each of these stores has acknowledged a write that was sent after the fault was confirmed.
    func keepWorking(_ stores: Set<String>) async throws {
        guard !stores.isEmpty else { return }
        do {
            try await clients.getThrough(since: confirmed ?? 0, to: stores)
        } catch let error as WaitError {
            host.noteExpiredWait(since: now - error.waited.seconds)
            throw DrillEnding.failed(
                "stores that should survive this fault accept no writes; last seen: \(error)")
        }
    }
}
