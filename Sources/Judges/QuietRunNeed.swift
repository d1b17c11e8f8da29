import Surveys

/// Says which quiet run a case needs next.
///
/// A quiet run is a run of the lab without a fault. It explains a difference between two surveys if the same data
/// also changes there. Quiet runs are slow, so they are cached, and similar cases share them.
///
/// The choice depends only on the case's record. The cache, other cases and the host affect how long the quiet
/// run takes, but not which run is chosen.
package struct QuietRunNeed: Sendable {
    /// The index in ``SurveyRecord/readings`` of the survey whose differences no quiet run has explained yet.
    package let reading: Int
    /// The simplest plan whose quiet run the case has not used yet, and which may come from the cache.
    ///
    /// It is nil if the case has used every plan, and needs a new run of ``goal`` that does not come from the cache.
    package let next: QuietRun.Plan?
    /// The plan to run in a new sandbox if the cache cannot help.
    ///
    /// The sandbox goes through the plan's stages, and stops early once the differences are explained.
    package let goal: QuietRun.Plan

    /// Finds the next quiet run; nil if every difference is explained, or if no further quiet run can change the result.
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
            // No quiet run is left for this reading. A difference that remains decides the result, so later readings
            // do not matter. Without such a difference, the search goes on, because a later reading may still fail.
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

/// A survey after the recovery or the change, compared with the survey from before the fault or the change.
private struct ComparedReading {
    private let record: CaseRecord
    private let survey: SurveyRecord
    private let rules: RecoveryRules
    private let index: Int
    private let reading: SurveyRecord.Reading
    /// The comparison with all findings, including those that only a manifest with `schema: 4` is judged by.
    let all: SurveyComparison
    /// The findings by which this case is judged.
    ///
    /// With `schema: 4` in the manifest, this equals ``all``. A lower `schema` has milder rules, and so fewer findings.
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
        // No quiet run contains the data of a restored backup, so no quiet run can explain a difference in that data.
        let hasUnexplainableDifference = counted.differences.contains { difference in
            difference.isFinal(named: survey.named) || survey.restored?.has(difference.item) == true
        }
        if hasUnexplainableDifference { return true }
        guard record.change != nil else { return false }
        return Ruling.hasFailedEarly(record) || counted.differences.contains(where: \.isCertain)
    }

    /// The next quiet run for this reading; nil if the last quiet run went wrong, or if no useful run is left.
    var nextNeed: QuietRunNeed? {
        let casePlan = planLikeTheCase
        let plainPlan = QuietRun.Plan.plain(restarts: casePlan.restarts)
        let usedRuns = survey.quietRuns(for: reading.after, at: index)
        let usedPlans = usedRuns.map(\.plan)
        let nextPlan = (plainPlan.stages + casePlan.stages).first { !usedPlans.contains($0) }
        let wantsFreshRun = needsFreshRun(after: usedRuns.filter { $0.plan == casePlan })
        guard reading.quietRuns.last?.doubt == nil, nextPlan != nil || wantsFreshRun else { return nil }
        // If the next plan is only a stage of the simplest plan, a run of `casePlan` would never produce it.
        if let nextPlan, !casePlan.stages.contains(nextPlan) {
            return QuietRunNeed(reading: index, next: nextPlan, goal: plainPlan)
        }
        return QuietRunNeed(reading: index, next: nextPlan, goal: casePlan)
    }

    /// The plan that is closest to the case itself, with the same backup, requests, restart and length.
    private var planLikeTheCase: QuietRun.Plan {
        // After a change, the scheduled jobs run between reading 0 and reading 1, and the backups are among them.
        let followsJobsOfChange = record.change != nil && index > 0
        return QuietRun.Plan(
            takesBackup: record.backedUp != nil || followsJobsOfChange,
            repeatsRequests: !survey.plainRequests.isEmpty && !all.isHarmedByRequests,
            restarts: survey.before.hasRestarted(by: reading.after),
            seconds: QuietRun.Plan.length(covering: reading.length))
    }

    /// Whether ``planLikeTheCase`` should run once more, in a new sandbox, because a difference may be due to chance.
    ///
    /// One quiet run can miss a job that starts at a fixed time. A run from the cache can also be too old to show that
    /// some rows expire. So a drill gets two runs: the first may come from the cache, and the second is always new.
    ///
    /// A drill gets the second run even if the first was new too. Otherwise it would get two chances when the cache
    /// has the first run, and only one chance when the cache is empty.
    ///
    /// - Parameter earlierRuns: The runs of that plan that the case has already used.
    private func needsFreshRun(after earlierRuns: [QuietRun]) -> Bool {
        // A person is waiting for the verdict on a change. So a change gets no second run if its first run was new.
        let isEnoughForChange = record.change != nil && earlierRuns.contains { $0.isFresh == true }
        let hasEnoughRuns = earlierRuns.count >= 2 || isEnoughForChange
        return rules.areEnforced && counted.mayBeChance && !hasEnoughRuns
    }
}
