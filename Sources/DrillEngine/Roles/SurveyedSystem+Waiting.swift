import Boundary
import Machines
import Surveys

extension SurveyedSystem {
    /// Surveys the lab once nothing in it is starting any more, so that each case begins from the same state.
    ///
    /// What takes longer than 15 s to start is not waited for.
    func settledSurvey(withData: Bool = true, after earlier: LabSurvey? = nil) async throws -> LabSurvey {
        let slowdown = sandbox.provider.slowdown
        let until = ContinuousClock.now + .seconds(15) * slowdown
        return try await eventually(
            "the lab is surveyed", within: .seconds(300) * slowdown, every: .seconds(1)
        ) {
            do {
                let found = try await survey(withData: withData, after: earlier)
                return found.starting.isEmpty || .now > until ? found : nil
            } catch  where .now > until {
                throw Hopeless("\(error)")
            }
        }
    }

    /// Surveys the lab until `compare` finds it as it was, or the time is over; returns the last attempt.
    ///
    /// Only a service gets all the time. Data that differs is read once more, since a standby may lag.
    func survey(
        untilLike before: LabSurvey, withData: Bool = true, within timeout: Duration, readsTwice: Bool = true,
        by compare: (LabSurvey) -> SurveyComparison
    ) async throws -> (survey: LabSurvey, comparison: SurveyComparison) {
        let until = ContinuousClock.now + timeout
        var isFirst = readsTwice
        while true {
            let found = try await settledSurvey(withData: withData, after: before)
            let comparison = compare(found)
            guard (comparison.mayPass && .now < until) || (isFirst && !comparison.differences.isEmpty) else {
                return (found, comparison)
            }
            isFirst = false
            try await Task.sleep(for: min(timeout, .seconds(2)))
        }
    }
}
