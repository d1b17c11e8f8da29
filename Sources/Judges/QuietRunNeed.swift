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
    /// The simplest plan of a quiet run that the case has not tried yet.
    ///
    /// A run of this plan may be taken from the cache. The value is nil if the case has tried every plan. Then ``goal``
    /// must run again in a new sandbox.
    package let next: QuietRun.Plan?
    /// The plan to run in a new sandbox if the cache does not have the quiet run that is needed.
    ///
    /// The run is checked at several points (``QuietRun/Plan/stages``), and stops early once the differences are explained.
    package let goal: QuietRun.Plan

    /// Finds the next quiet run; nil if every difference is explained, or if no further quiet run can change the result.
    package init?(of record: CaseRecord) {
        guard let survey = record.survey, let rules = record.rules else { return nil }
        var isAlreadyUnproven = false
        for index in survey.readings.indices {
            let compared = ComparedReading(at: index, of: survey, in: record, by: rules)
            guard compared.mayWorsenResult(ofUnprovenCase: isAlreadyUnproven) else { continue }
            if compared.failsDespiteQuietRuns { return nil }
            if let need = compared.nextNeed {
                self = need
                return
            }
            // No quiet run is left for this survey. If it still has a difference, that decides the result.
            guard compared.counted.differences.isEmpty else { return nil }
            // Its other findings can only make the case unproven, so a later survey may still fail the case.
            isAlreadyUnproven = true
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

    /// Compares the survey at `index` in `survey.readings` with the survey from before the fault or the change.
    init(at index: Int, of survey: SurveyRecord, in record: CaseRecord, by rules: RecoveryRules) {
        self.record = record
        self.survey = survey
        self.rules = rules
        self.index = index
        reading = survey.readings[index]
        all = survey.compare(reading.after, at: index, by: rules)
        counted = rules.counted(of: all)
    }

    /// Whether this survey has a finding that makes the result worse, unless a quiet run explains it.
    ///
    /// If an earlier survey has made the case unproven, only a difference matters, because only that can fail the case.
    func mayWorsenResult(ofUnprovenCase isUnproven: Bool) -> Bool {
        isUnproven ? !all.differences.isEmpty : all.hasFindings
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
        // A run of `casePlan` gives results only for its own stages. Any other plan needs a run of `plainPlan`.
        if let nextPlan, !casePlan.stages.contains(nextPlan) {
            return QuietRunNeed(reading: index, next: nextPlan, goal: plainPlan)
        }
        return QuietRunNeed(reading: index, next: nextPlan, goal: casePlan)
    }

    /// The plan that is closest to the case itself, with the same backup, requests, restart and length.
    private var planLikeTheCase: QuietRun.Plan {
        // After a change, the scheduled jobs, which include the backups, run before the second survey (index 1).
        let followsJobsOfChange = record.change != nil && index > 0
        return QuietRun.Plan(
            takesBackup: record.backedUp != nil || followsJobsOfChange,
            repeatsRequests: !survey.plainRequests.isEmpty && !all.isHarmedByRequests,
            restarts: survey.before.hasRestarted(by: reading.after),
            seconds: QuietRun.Plan.length(covering: reading.length))
    }

    /// Whether the quiet run that imitates the case should be repeated, because a difference may be due to chance.
    ///
    /// One quiet run can miss a job that starts at a fixed time, and a cached run can be too old to show that rows expire.
    ///
    /// - Parameter earlierRuns: The runs of ``planLikeTheCase`` that the case has already used.
    private func needsFreshRun(after earlierRuns: [QuietRun]) -> Bool {
        rules.areEnforced && counted.mayBeChance && !areEnough(earlierRuns)
    }

    /// Whether these quiet runs of one plan are as many as a case may get.
    ///
    /// A drill gets two, whether or not the first came from the cache, so that the cache does not affect its verdict.
    /// For a change, one run that is not from the cache is enough too, because a person is waiting for the verdict.
    private func areEnough(_ runs: [QuietRun]) -> Bool {
        let isChange = record.change != nil
        let hasUncachedRun = runs.contains { $0.isFresh == true }
        return runs.count >= 2 || (isChange && hasUncachedRun)
    }
}
