import Boundary
import Machines
package import Questions
package import Surveys

/// A lab to which the engine sends the requests that its clients and services would send (docs/still-works.md).
///
/// Every lab that a manifest describes conforms to this protocol.
package protocol QuestionedSystem: SurveyedSystem {
    /// Chooses questions from a survey of the healthy lab, and returns them with the lab's answers.
    func chooseQuestions(by survey: LabSurvey) async throws -> (questions: Questionnaire, answers: Answers)
    /// Asks the same questions again.
    ///
    /// - Parameter seconds: How long the lab has been healthy. Errors that were logged earlier are ignored. For the
    ///   base it is nil, so that all logged errors count.
    func answers(to questions: Questionnaire, healthyFor seconds: Double?) async throws -> Answers
}

extension QuestionedSystem {
    /// Repeats the questions until the lab answers like the base or the time is over, and returns the last answers.
    ///
    /// A service without a probe may still be starting, so it gets half a minute. A wrong answer gets one retry.
    ///
    /// - Parameter isAwaited: False for a loss that need not be waited for, such as a declared one.
    func answers(
        untilLike base: Specification, healthyFor seconds: Double? = nil,
        isAwaited: (AnswerDifference) -> Bool = { _ in true }
    ) async throws -> Answers {
        let deadline = ContinuousClock.now + .seconds(30) * sandbox.provider.slowdown
        var isFirstTry = true
        while true {
            let found = try await answers(to: base.questions, healthyFor: seconds)
            let comparison = AnswerComparison(of: found, with: base.answers)
            let lost = comparison.differences.filter { $0.weight == .lost && isAwaited($0) }
            let isIncomplete = !lost.isEmpty || !comparison.unasked.isEmpty
            let hasSilentService = lost.contains { $0.answer.outcome == .silent }
            let mayStillStart = hasSilentService && .now < deadline
            let getsRetry = isFirstTry && isIncomplete
            guard mayStillStart || getsRetry else { return found }
            isFirstTry = false
            try await Task.sleep(for: .seconds(2))
        }
    }
}
