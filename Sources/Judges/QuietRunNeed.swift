import Surveys

/// Says which quiet run a case needs next.
///
/// A quiet run shows which differences also appear without a fault.
///
/// The choice depends only on the case's record. The cache, other cases and the host affect how long the quiet
/// run takes, but not which run is chosen.
package struct QuietRunNeed: Sendable {
    /// The index of the survey reading that has unexplained differences.
    package let reading: Int
    /// The simplest plan that the case has not used yet; nil if it has used every plan and needs a fresh run.
    package let next: QuietRun.Plan?
    /// The longest plan that a new sandbox may have to run for this case.
    package let goal: QuietRun.Plan

    /// Returns nil if every difference is explained, or if no further quiet run can change the result.
    package init?(of record: CaseRecord) {
        guard let survey = record.survey, let rules = record.rules else { return nil }
        // True once an earlier reading has left the case unproven. After that, only a failure changes the result.
        var isUnproven = false
        for index in survey.readings.indices {
            let compared = ComparedReading(at: index, of: survey, in: record, by: rules)
            let needsExplanation = isUnproven ? !compared.all.differences.isEmpty : compared.all.hasFindings
            guard needsExplanation else { continue }
            if compared.failsDespiteQuietRuns { return nil }
            if let need = compared.nextNeed {
                self = need
                return
            }
            // No quiet run is left for this reading. If differences remain, later readings do not matter.
            guard compared.counted.differences.isEmpty else { return nil }
            isUnproven = true
        }
        return nil
    }

    fileprivate init(reading: Int, next: QuietRun.Plan?, goal: QuietRun.Plan) {
        self.reading = reading
        self.next = next
        self.goal = goal
    }
}

/// One survey reading, compared with the survey that was made before the fault or the change.
private struct ComparedReading {
    private let record: CaseRecord
    private let survey: SurveyRecord
    private let rules: RecoveryRules
    private let index: Int
    private let reading: SurveyRecord.Reading
    /// The full comparison, as the newest schema makes it.
    let all: SurveyComparison
    /// The part of the comparison that counts under the schema of the case's manifest.
    let counted: SurveyComparison

    init(at index: Int, of survey: SurveyRecord, in record: CaseRecord, by rules: RecoveryRules) {
        self.record = record
        self.survey = survey
        self.rules = rules
        self.index = index
        reading = survey.readings[index]
        all = survey.compare(reading.after, at: index, by: rules)
        counted = rules.counted(of: all)
    }

    /// Whether the case fails no matter what a quiet run shows.
    var failsDespiteQuietRuns: Bool {
        let hasFinalDifference = counted.differences.contains { difference in
            difference.isFinal(named: survey.named) || survey.restored?.has(difference.item) == true
        }
        if hasFinalDifference { return true }
        guard record.change != nil else { return false }
        return Ruling.hasFailedEarly(record) || counted.differences.contains(where: \.isCertain)
    }

    /// The next quiet run for this reading; nil if the last quiet run went wrong, or if no useful run is left.
    var nextNeed: QuietRunNeed? {
        let fullPlan = planLikeTheCase
        let plainPlan = QuietRun.Plan.plain(restarts: fullPlan.restarts)
        let usedRuns = survey.quietRuns(for: reading.after, at: index)
        let usedPlans = usedRuns.map(\.plan)
        let nextPlan = (plainPlan.stages + fullPlan.stages).first { !usedPlans.contains($0) }
        let wantsFreshRun = needsFreshRun(after: usedRuns.filter { $0.plan == fullPlan })
        guard reading.quietRuns.last?.doubt == nil, nextPlan != nil || wantsFreshRun else { return nil }
        if let nextPlan, !fullPlan.stages.contains(nextPlan) {
            return QuietRunNeed(reading: index, next: nextPlan, goal: plainPlan)
        }
        return QuietRunNeed(reading: index, next: nextPlan, goal: fullPlan)
    }

    /// The plan that is closest to the case itself, with the same backup, requests, restart and length.
    private var planLikeTheCase: QuietRun.Plan {
        // The scheduled jobs of a change, which include its backups, run between its two readings.
        let followsJobsOfChange = record.change != nil && index > 0
        return QuietRun.Plan(
            takesBackup: record.backedUp != nil || followsJobsOfChange,
            repeatsRequests: !survey.plainRequests.isEmpty && !all.isHarmedByRequests,
            restarts: survey.before.hasRestarted(by: reading.after),
            seconds: QuietRun.Plan.length(covering: reading.length))
    }

    /// Whether the full plan should run again, because a difference may be due to chance.
    ///
    /// A single run can miss a job that starts at a fixed time, or be too old to show that some rows expire. So a
    /// drill gets two runs. It gets the second even if the first was fresh, because otherwise a full cache would
    /// give a case more chances than an empty cache.
    ///
    /// - Parameter fullRuns: The runs of the full plan that the case has already used.
    private func needsFreshRun(after fullRuns: [QuietRun]) -> Bool {
        // A person is waiting for the verdict on a change, so one fresh run is enough for a change.
        let isEnoughForChange = record.change != nil && fullRuns.contains { $0.isFresh == true }
        let hasEnoughRuns = fullRuns.count >= 2 || isEnoughForChange
        return rules.areEnforced && counted.mayBeChance && !hasEnoughRuns
    }
}
