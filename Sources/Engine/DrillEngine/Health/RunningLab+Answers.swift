import Basics
import Boundary
import DrillLab
import Machines
import Provisioning
package import Questions

extension RunningLab {
    /// Sends requests to the lab until it gives the expected answers, and returns the answers of the last try.
    ///
    /// - Parameters:
    ///   - expected: The requests, with the answers that the healthy lab gave.
    ///   - seconds: How long the lab has been healthy. Errors that its services logged before that are ignored.
    ///   - isAwaited: Decides whether a missing or wrong answer is a reason to try again. For example, it returns false
    ///     if the user has allowed that answer to differ.
    package func answers(
        untilLike expected: Specification, healthyFor seconds: Double? = nil,
        isAwaited: (AnswerDifference) -> Bool = { _ in true }
    ) async throws -> Answers {
        let began = ContinuousClock.now
        let deadline = began + .seconds(30) * sandbox.provider.slowdown
        var isFirstTry = true
        while true {
            let asked = began.duration(to: .now).seconds
            let latestAnswers = try await answers(
                to: expected.questions, since: seconds.map { .init(healthy: $0 + asked, asked: asked) })
            let comparison = AnswerComparison(of: latestAnswers, with: expected.answers)
            let lostAnswers = comparison.differences.filter {
                $0.weight == .lost && $0.answer.kind != .error && isAwaited($0)
            }
            let isIncomplete = !lostAnswers.isEmpty || !comparison.unasked.isEmpty
            // A service that does not answer at all may still be starting, so it gets time until the deadline.
            let hasSilentService = lostAnswers.contains { $0.answer.outcome == .silent }
            let mayStillStart = hasSilentService && .now < deadline
            // A wrong answer, or a request that could not be sent, causes only one more try.
            let getsRetry = isFirstTry && isIncomplete
            guard mayStillStart || getsRetry else { return latestAnswers }
            isFirstTry = false
            try await Task.sleep(for: .seconds(2))
        }
    }

    /// Asks once, and describes a page that has worked in the healthy lab and does not now; nil if there is none.
    package func lostPage(of expected: Specification) async throws -> String? {
        let comparison = AnswerComparison(
            of: try await answers(to: expected.questions, since: nil), with: expected.answers)
        return comparison.differences.first { $0.weight == .lost && $0.answer.kind == .page }?.sentence
    }
}
