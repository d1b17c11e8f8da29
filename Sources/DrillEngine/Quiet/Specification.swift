import Foundation
import Judges
import Machines
import Questions
import Surveys

/// The questions for a lab, and what it answers without a change or a fault.
struct Specification: Codable, Sendable {
    let questions: Questionnaire
    private(set) var answers: BaseAnswers
    /// Whether asking is known to change nothing that the survey compares, as a page with a counter would.
    var leavesNoTrace = false
    /// Whether an answer may have been left out only because the host was busy; the cache then does not keep it.
    private(set) var mayBeChance = false

    /// Asks a healthy lab twice.
    init(of system: any QuestionedSystem, surveyedAs survey: LabSurvey) async throws {
        // The connections of the probes show which ports are in use.
        _ = try await system.becomesHealthy(within: .seconds(120) * system.sandbox.provider.slowdown)
        let first = try await system.chooseQuestions(by: survey)
        questions = first.questions
        answers = BaseAnswers(first.answers)
        try await confirm(in: system)
    }

    /// Drops the answers that vary in `other`, the same lab with other data, which was also asked after a boot.
    mutating func leaveOutWhatVaries(in other: Specification) { answers.leaveOut(other.answers.varying) }

    /// Asks once more, and leaves out the answers that are not the same.
    mutating func confirm(in system: any QuestionedSystem) async throws {
        let round = try await system.answers(untilLike: self)
        if answers.differsByTimeout(from: round) { mayBeChance = true }
        answers.confirm(by: round)
    }
}

extension QuietRuns {
    private static let kindOfAnswers = "answers"

    /// The specification of the lab's checkpoint: from the cache, or else from a new sandbox.
    func specification(in place: Place, say: @Sendable (String) -> Void) async throws -> Specification {
        if let known = await cachedSpecification() { return known }
        guard let lab = lab as? RestoredQuietLab else { throw NotYet("the lab has no checkpoint") }
        say("asking the healthy lab what its clients get")
        let asked = try await ScratchLab.with(lab.restore(in: place), of: lab.profile, ask)
        var specification = asked.specification
        let churn = try await plain(in: place, say: say).filter { !$0.plan.restarts }.churn
        specification.leavesNoTrace = !SurveyComparison(from: asked.before, to: asked.after, churn: churn)
            .hasFindings
        await keep(specification)
        return specification
    }

    func cachedSpecification() async -> Specification? {
        let data = try? await cache.data(kind: Self.kindOfAnswers, key: keyOfAnswers())
        return data.flatMap { try? JSONDecoder().decode(Specification.self, from: $0) }
    }

    /// Caches a specification, unless it may lack answers because the host was busy.
    func keep(_ specification: Specification) async {
        guard !specification.mayBeChance else { return }
        try? await cache.store(
            JSONEncoder().encode(specification), kind: Self.kindOfAnswers, key: keyOfAnswers())
    }

    private func keyOfAnswers() throws -> CacheKey {
        var key = try lab.key(of: plainPlan)
        for (name, source) in QuestionRequest.modules { key.add("question \(name)", string: source) }
        return key
    }

    /// Asks a lab between two surveys, and again after a boot, at which a server may make a new key or certificate.
    private func ask(_ scratch: ScratchLab) async throws -> (
        specification: Specification, before: LabSurvey, after: LabSurvey
    ) {
        guard let system = scratch.system as? any QuestionedSystem else {
            throw NotYet("the lab cannot be asked")
        }
        let before = try await scratch.survey()
        var specification = try await Specification(of: system, surveyedAs: before)
        let after = try await scratch.survey(after: before)
        // The quiet run reports a lab that does not survive a boot.
        if mayReboot, (try? await system.restart()) != nil {
            _ = try await system.settledSurvey(withData: false, after: before)
            try await specification.confirm(in: system)
        }
        try Task.checkCancellation()
        return (specification, before, after)
    }
}
