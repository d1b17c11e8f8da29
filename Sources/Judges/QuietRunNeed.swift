import Surveys

/// Says which quiet run a case needs next.
///
/// A quiet run is a run of the lab without a fault. It explains a difference between two surveys if the same data
/// also changes there. Quiet runs are slow, so they are cached, and similar cases share them.
///
/// The choice depends only on the case's record. The cache, other cases and the host affect how long the quiet
/// run takes, but not which run is chosen.
package struct QuietRunNeed: Sendable {
    /// The survey that needs the quiet run, as an index into ``SurveyRecord/readings``.
    package let reading: Int
    /// The simplest kind of quiet run that the case has not used yet, which is first looked up in the cache.
    ///
    /// It is nil if the case has used every kind, and needs ``goal`` to be run a second time.
    package let next: QuietRun.Plan?
    /// The quiet run to start in a new sandbox if the cache does not have ``next``.
    ///
    /// The run may stop early, as soon as it shows that the survey's differences also appear without a fault.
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
            // The remaining findings only make the case unproven. Go on, because a later survey may still fail it.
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
    /// All findings of the comparison, whatever the manifest's `schema` is.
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

    /// Whether this survey could make the verdict worse, so that a quiet run is worth its time.
    ///
    /// A difference can fail a case. An item that could not be checked can only make it unproven, which changes nothing
    /// if the case is already unproven.
    func mayWorsenResult(ofUnprovenCase isUnproven: Bool) -> Bool {
        isUnproven ? !all.differences.isEmpty : all.hasFindings
    }

    /// Whether the case fails no matter what a quiet run shows.
    var failsDespiteQuietRuns: Bool {
        // A quiet run cannot excuse a clear loss (`isFinal`). It also cannot excuse a difference in data that was
        // restored from a backup, because a quiet run does not have that data.
        let hasUnexplainableDifference = counted.differences.contains { difference in
            difference.isFinal(named: survey.named) || survey.restored?.has(difference.item) == true
        }
        if hasUnexplainableDifference { return true }
        guard record.change != nil else { return false }
        if Ruling.hasFailedEarly(record) { return true }
        // Some losses never happen by themselves, such as a dropped column.
        return counted.differences.contains(where: \.isCertain)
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
        // A long run also gives the results of shorter runs, which are its `stages`. So run `casePlan` if that gives
        // the result of `nextPlan` too. Otherwise run the simple plan.
        if let nextPlan, !casePlan.stages.contains(nextPlan) {
            return QuietRunNeed(reading: index, next: nextPlan, goal: plainPlan)
        }
        return QuietRunNeed(reading: index, next: nextPlan, goal: casePlan)
    }

    /// The plan that is closest to the case itself, with the same backup, requests, restart and length.
    private var planLikeTheCase: QuietRun.Plan {
        // After a change, the lab is surveyed (index 0), runs its backup jobs, and is surveyed again (index 1).
        let followsJobsOfChange = record.change != nil && index > 0
        return QuietRun.Plan(
            takesBackup: record.backedUp != nil || followsJobsOfChange,
            repeatsRequests: !survey.plainRequests.isEmpty && !all.isHarmedByRequests,
            restarts: survey.before.hasRestarted(by: reading.after),
            seconds: QuietRun.Plan.length(covering: reading.length))
    }

    /// Whether to repeat a quiet run, because the earlier runs may have missed something that changes by itself.
    ///
    /// For example, a job that starts at a fixed time may have run during the case, but not during the quiet run. Or
    /// rows have expired since a cached run was made.
    ///
    /// - Parameter earlierRuns: The runs of ``planLikeTheCase`` that the case has already used.
    private func needsFreshRun(after earlierRuns: [QuietRun]) -> Bool {
        rules.areEnforced && counted.mayBeChance && !areEnough(earlierRuns)
    }

    /// Whether these quiet runs, which all have the same plan, are enough to judge the case.
    ///
    /// A drill needs two runs. They may be cached or new, so that its verdict does not depend on the cache.
    /// For a change, one new run is also enough, because a person is waiting for the verdict.
    private func areEnough(_ runs: [QuietRun]) -> Bool {
        let isChange = record.change != nil
        let hasUncachedRun = runs.contains { $0.isFresh == true }
        return runs.count >= 2 || (isChange && hasUncachedRun)
    }
}
