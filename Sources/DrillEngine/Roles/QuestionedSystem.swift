import Boundary
import Machines
package import Questions
package import Surveys

/// A lab that the engine can ask questions, to see whether the lab still works (docs/still-works.md).
///
/// A question is a request such as a real client or service would send, for example for a web page.
/// Every lab that a manifest describes conforms to this protocol.
package protocol QuestionedSystem: SurveyedSystem {
    /// Chooses questions from a survey of the healthy lab, and returns them with the lab's answers.
    func chooseQuestions(by survey: LabSurvey) async throws -> (questions: Questionnaire, answers: Answers)
    /// Asks the given questions, and returns the lab's answers.
    ///
    /// - Parameter seconds: How long the lab has been healthy; only errors that its services have logged in that time count.
    ///   Pass nil before any change or fault, to count all logged errors.
    func answers(to questions: Questionnaire, healthyFor seconds: Double?) async throws -> Answers
}

extension QuestionedSystem {
    /// Repeats the questions until the lab gives the answers in `base` or the time is over, and returns the last answers.
    ///
    /// The questions are repeated for up to 30 s, or longer on VMs, while a service does not answer at all. That service
    /// may still be starting, even if all probes succeed. After a wrong answer, or a question that could not be asked, they
    /// are repeated only once.
    ///
    /// - Parameter isAwaited: Gets each answer that worked in `base` and no longer does. It returns false if waiting for
    ///   that answer is useless, for example because the user has allowed it to differ.
    func answers(
        untilLike base: Specification, healthyFor seconds: Double? = nil,
        isAwaited: (AnswerDifference) -> Bool = { _ in true }
    ) async throws -> Answers {
        let deadline = ContinuousClock.now + .seconds(30) * sandbox.provider.slowdown
        var isFirstTry = true
        while true {
            let latestAnswers = try await answers(to: base.questions, healthyFor: seconds)
            let comparison = AnswerComparison(of: latestAnswers, with: base.answers)
            let lostAnswers = comparison.differences.filter { $0.weight == .lost && isAwaited($0) }
            let isIncomplete = !lostAnswers.isEmpty || !comparison.unasked.isEmpty
            let hasSilentService = lostAnswers.contains { $0.answer.outcome == .silent }
            let mayStillStart = hasSilentService && .now < deadline
            let getsRetry = isFirstTry && isIncomplete
            guard mayStillStart || getsRetry else { return latestAnswers }
            isFirstTry = false
            try await Task.sleep(for: .seconds(2))
        }
    }
}
