import Evidence
import Runbooks

/// Which of a case's recoveries a ``CaseRun`` is.
enum Round { case only, first, second }

/// What a case has besides if it is found late or struck twice.
extension CaseRun {
    /// Found late: the backup runs once more while the damage is there, and may fail.
    func backUpTheDamage() async throws {
        guard plan.variant?.kind == .foundLate, let backup else { return }
        say("taking a backup of the damaged lab")
        do {
            try await backup.of.take()
            record("backup after the fault", holds: true, seen: "it succeeded")
        } catch {
            try Task.checkCancellation()
            record(
                "backup after the fault", holds: true,
                seen: "it failed, which is allowed while the lab is damaged: \(shown("\(error)".brief))")
        }
    }

    /// Struck twice: has the first round break and recover the lab, and takes over what that has seen of it.
    ///
    /// The lab is compared with its state before the first fault, since a section may replace what it has left itself.
    func recoverOnce(from scenario: Scenario, in first: CaseRun) async throws {
        var ending: (any Error)?
        do { try await first.playFirstRound(of: scenario) } catch { ending = error }
        await first.stopProbing()
        await first.clients.abandon()
        (firstSurvey, history, verdict.steps) = await (first.firstSurvey, first.history, first.verdict.steps)
        if ending != nil { (course.phase, verdict.cause) = await (first.course.phase, first.verdict.cause) }
        if case DrillEnding.failed(let reason)? = ending {
            throw DrillEnding.failed("after the first fault, \(reason)")
        }
        if let ending { throw ending }
        say("the same fault comes again")
    }

    /// The plain case judges the same recovery, so this one is only waited for.
    private func playFirstRound(of scenario: Scenario) async throws {
        try await steadyState(of: scenario)
        try await inject(scenario.fault)
        try await confirm()
        try await followSection(of: scenario)
        try await settle()
        try await clients.end()
        if let error = try await backUpAgain() {
            course.phase = .backup
            throw DrillEnding.failed("the backup no longer works: \(error)")
        }
    }
}

extension DrillPlan {
    /// A verdict whose reason begins with what was different that night.
    ///
    /// - Parameter breaks: The steps after which the operator has started over.
    func namingVariant(in verdict: Verdict, after breaks: [Int]) -> Verdict {
        guard var variant, verdict.cause != .cutOff else { return verdict }
        var verdict = verdict
        if verdict.result != .passed, breaks.count == 1 { variant.afterStep = breaks[0] }
        verdict.badNight = Verdict.BadNight(variant)
        let place = variant.afterStep.map { " (line \(section.steps[$0 - 1].position))" } ?? ""
        verdict.reason = "\(variant.words)\(place): \(verdict.reason)"
        return verdict
    }
}
