import Boundary
import DrillLab
import Machines
import Provisioning
package import Surveys

extension RunningLab {
    /// Surveys the lab after its services have finished starting, so that each case begins from the same state.
    ///
    /// A survey is repeated if it fails or finds a starting service. These retries end after 15 s, or later on VMs.
    ///
    /// - Parameter earlier: An earlier survey of the same lab. The new survey reads the same items again, in the same
    ///   way.
    package func settledSurvey(withData: Bool = true, after earlier: LabSurvey? = nil) async throws
        -> LabSurvey
    {
        try await sandbox.givingWay { try await surveyOnceStarted(withData: withData, after: earlier) }
    }

    private func surveyOnceStarted(withData: Bool, after earlier: LabSurvey?) async throws -> LabSurvey {
        let slowdown = sandbox.provider.slowdown
        let endOfRetries = ContinuousClock.now + .seconds(15) * slowdown
        let timeoutForStuckSurvey = Duration.seconds(300) * slowdown
        return try await eventually("the lab is surveyed", within: timeoutForStuckSurvey, every: .seconds(1))
        {
            do {
                let latestSurvey = try await survey(withData: withData, after: earlier)
                let mayUseSurvey = latestSurvey.starting.isEmpty || .now > endOfRetries
                return mayUseSurvey ? latestSurvey : nil
            } catch {
                if .now > endOfRetries { throw Hopeless("\(error)") }
                throw error
            }
        }
    }

    /// Surveys the lab until it is like the survey `before`, and returns the last survey with its comparison.
    ///
    /// It gives up at `timeout`, or earlier if waiting cannot remove the differences.
    ///
    /// - Parameters:
    ///   - readsTwice: Whether to survey a second time whenever the first try finds a difference. Data can differ for a
    ///     moment, because a standby database may lag behind its primary.
    ///   - compare: Compares a new survey with `before`.
    package func survey(
        untilLike before: LabSurvey, withData: Bool = true, within timeout: Duration, readsTwice: Bool = true,
        endsAtFinalLoss: Bool = false,
        by compare: (LabSurvey) async throws -> SurveyComparison
    ) async throws -> (survey: LabSurvey, comparison: SurveyComparison) {
        let deadline = ContinuousClock.now + timeout
        var isFirstSurvey = true
        while true {
            let latestSurvey = try await settledSurvey(withData: withData, after: before)
            let comparison = try await compare(latestSurvey)
            let isFinal = endsAtFinalLoss && comparison.hasFinalLoss
            let waitingMayHelp = comparison.mayPass && !isFinal && .now < deadline
            let needsSecondSurvey = readsTwice && isFirstSurvey && !isFinal && !comparison.differences.isEmpty
            guard waitingMayHelp || needsSecondSurvey else { return (latestSurvey, comparison) }
            isFirstSurvey = false
            try await Task.sleep(for: min(timeout, .seconds(2)))
        }
    }
}
