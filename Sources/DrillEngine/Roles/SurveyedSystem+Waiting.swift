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
                let found = try await survey(withData: withData, after: earlier)
                let mayUseSurvey = found.starting.isEmpty || .now > deadline
                return mayUseSurvey ? found : nil
            } catch  where .now > deadline {
                throw Hopeless("\(error)")
            }
        }
    }

    /// Surveys the lab until `compare` finds no difference or the time is over, and returns the last survey.
    ///
    /// Only a missing service gets the whole timeout. Data that differs is read once more, since a standby may lag.
    func survey(
        untilLike before: LabSurvey, withData: Bool = true, within timeout: Duration, readsTwice: Bool = true,
        by compare: (LabSurvey) -> SurveyComparison
    ) async throws -> (survey: LabSurvey, comparison: SurveyComparison) {
        let deadline = ContinuousClock.now + timeout
        var mayReadAgain = readsTwice
        while true {
            let found = try await settledSurvey(withData: withData, after: before)
            let comparison = compare(found)
            let waitsForService = comparison.mayPass && .now < deadline
            let readsAgain = mayReadAgain && !comparison.differences.isEmpty
            guard waitsForService || readsAgain else { return (found, comparison) }
            mayReadAgain = false
            try await Task.sleep(for: min(timeout, .seconds(2)))
        }
    }
}
