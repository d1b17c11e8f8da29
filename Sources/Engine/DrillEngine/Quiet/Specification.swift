import Basics
package import DrillLab
import DrillManifest
import Evidence
import Foundation
import Judges
import Machines
import Provisioning
package import Questions
package import Surveys

/// The questions that are sent to a lab, and the answers that the lab gives without a change or a fault.
///
/// A question is a request such as a client would send, for example for a web page (docs/reference/changes.md).
package struct Specification: Codable, Sendable {
    var questions: Questionnaire
    package private(set) var answers: BaseAnswers
    /// Whether asking the questions is known to leave the lab unchanged.
    ///
    /// For example, this is false if a requested page counts its visitors in a database.
    var leavesNoTrace = false
    /// Whether a question may have timed out only because the host was busy.
    ///
    /// The answer to such a question is missing, so the specification is not cached.
    private(set) var mayBeChance = false

    /// Chooses the questions for a healthy lab, asks them twice, and keeps the answers that were the same both times.
    package init(
        of system: any RunningLab, surveyedAs survey: LabSurvey, round: QuestionRequest.Round = .clients
    ) async throws {
        // The probes run first, because their connections show which ports are in use.
        _ = try await system.becomesHealthy(within: .seconds(120) * system.sandbox.provider.slowdown)
        let firstRound = try await system.choose(Questionnaire(round, for: survey), by: survey)
        try firstRound.answers.requireLogins()
        questions = firstRound.questions
        answers = BaseAnswers(firstRound.answers)
        try await confirm(in: system)
    }

    /// Drops each answer that is known from `other` to change by itself, for example at each boot.
    ///
    /// `other` has the answers of the same lab before its data was restored from a backup.
    package mutating func leaveOutWhatVaries(in other: Specification) {
        answers.leaveOut(other.answers.varying)
    }

    mutating func confirm(in system: any RunningLab) async throws {
        let round = try await system.answers(untilLike: self)
        try round.requireLogins()
        if answers.differsByTimeout(from: round) || answers.hasTimeout { mayBeChance = true }
        answers.confirm(by: round)
    }
}

extension Answers {
    /// A login that fails in the healthy lab would leave all its pages unasked.
    fileprivate func requireLogins() throws {
        guard !failedLogins.isEmpty else { return }
        throw Objection.unproven(
            .answers, Explanation(failedLogins),
            next:
                "Correct that entry of `logins`, or create its user in a step of `provision`, and commit that."
        )
    }
}

extension QuietRuns {
    private static let kindOfAnswers = "answers"

    /// Returns the specification from the cache, or else from a new sandbox.
    package func specification(in place: Place, say: @Sendable (String) -> Void) async throws -> Specification
    {
        if let cached = await cachedSpecification() { return cached }
        guard let lab = maker else { throw NotYet("the lab has no checkpoint") }
        say("asking the healthy lab what its clients get")
        let asked = try await ScratchSandbox.with(lab.restore(in: place), of: lab.profile, ask)
        var specification = asked.specification
        // Find out whether the requests have changed the lab, for example by raising a counter of visits. Changes that
        // also happen in a quiet run are ignored.
        let quietRuns = try await plain(in: place, say: say)
        let runsWithoutRestart = quietRuns.filter { run in !run.plan.restarts }
        let effectsOfAsking = SurveyComparison(
            from: asked.before, to: asked.after, churn: runsWithoutRestart.churn)
        let haveRequestsChangedLab = effectsOfAsking.hasFindings
        specification.leavesNoTrace = !haveRequestsChangedLab
        await keep(specification)
        return specification
    }

    func cachedSpecification() async -> Specification? {
        let data = try? await cache.data(kind: Self.kindOfAnswers, key: keyOfAnswers())
        return data.flatMap { try? JSONDecoder().decode(Specification.self, from: $0) }
    }

    func keep(_ specification: Specification) async {
        guard !specification.mayBeChance else { return }
        try? await cache.store(
            JSONEncoder().encode(specification), kind: Self.kindOfAnswers, key: keyOfAnswers())
    }

    func keyOfAnswers() throws -> CacheKey {
        var key = try lab.key(of: plainPlan)
        for (name, source) in QuestionRequest.modules { key.add("question \(name)", string: source) }
        return key
    }

    private func ask(_ scratch: ScratchSandbox) async throws -> (
        specification: Specification, before: LabSurvey, after: LabSurvey
    ) {
        let system = scratch.system
        let before = try await scratch.survey()
        var specification = try await Specification(of: system, surveyedAs: before)
        let after = try await scratch.survey(after: before)
        // Send the requests again after a reboot, to drop answers that change at each boot, such as a new certificate.
        // A failed restart is ignored here, because the quiet run reports it.
        if mayReboot, (try? await system.restart()) != nil {
            _ = try await system.settledSurvey(withData: false, after: before)
            try await specification.confirm(in: system)
        }
        // The visit follows each time, and the cache spares it a sandbox. If it fails here, it fails there with its reason.
        _ = try? await visit(scratch, beginningWith: specification.answers)
        try Task.checkCancellation()
        return (specification, before, after)
    }
}
