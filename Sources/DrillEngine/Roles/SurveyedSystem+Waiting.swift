import Boundary
import Machines
import Surveys

extension SurveyedSystem {
    /// Surveys the lab once nothing in it is starting any more, so that each case begins from the same state.
    ///
    /// It waits at most 15 s for services that are starting.
    func settledSurvey(withData: Bool = true, after earlier: LabSurvey? = nil) async throws -> LabSurvey {
        let slowdown = sandbox.provider.slowdown
        let deadline = ContinuousClock.now + .seconds(15) * slowdown
        return try await eventually(
            "the lab is surveyed", within: .seconds(300) * slowdown, every: .seconds(1)
        ) {
            do {
                let latestSurvey = try await survey(withData: withData, after: earlier)
                let mayUseSurvey = latestSurvey.starting.isEmpty || .now > deadline
                return mayUseSurvey ? latestSurvey : nil
            } catch  where .now > deadline {
                // Before the deadline, a survey that fails is tried again. After it, `Hopeless` ends the tries.
                throw Hopeless("\(error)")
            }
        }
    }

    /// Surveys the lab until `compare` finds no difference or the time is over, and returns the last survey.
    ///
    /// The function waits for the whole timeout only if waiting may help, as when a service is still starting.
    ///
    /// - Parameter readsTwice: Whether any other difference leads to one more survey. Data can differ for a moment,
    ///   because a standby database may lag behind its primary.
    func survey(
        untilLike before: LabSurvey, withData: Bool = true, within timeout: Duration, readsTwice: Bool = true,
        by compare: (LabSurvey) -> SurveyComparison
    ) async throws -> (survey: LabSurvey, comparison: SurveyComparison) {
        let deadline = ContinuousClock.now + timeout
        var mayReadAgain = readsTwice
        while true {
            let latestSurvey = try await settledSurvey(withData: withData, after: before)
            let comparison = compare(latestSurvey)
            let waitsForService = comparison.mayPass && .now < deadline
            let readsAgain = mayReadAgain && !comparison.differences.isEmpty
            guard waitsForService || readsAgain else { return (latestSurvey, comparison) }
            mayReadAgain = false
            try await Task.sleep(for: min(timeout, .seconds(2)))
        }
    }
}
