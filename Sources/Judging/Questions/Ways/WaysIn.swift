/// The answers to the step `ways`, which are also the reference for the next ones.
package struct WaysIn: Sendable {
    /// The ``QuestionRequest/chosen`` of the next request.
    package let chosen: String
    private var answers = Answers()

    package init(_ reply: QuestionRequest.Reply) {
        chosen = reply.chosen
        answers.add(reply)
    }

    /// A sentence for each request that has lost a guard or its app; a page that fails is left to the probes.
    package func losses(since earlier: WaysIn) -> [String] {
        AnswerComparison(of: answers, with: BaseAnswers(earlier.answers)).differences
            .filter { $0.weight == .opened || ($0.isFailure && $0.answer.kind == .route) }.map(\.sentence)
    }
}
