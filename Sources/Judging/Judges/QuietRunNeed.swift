import Evidence
import Surveys

/// Says which quiet run a case needs next.
///
/// Quiet runs are slow, so they are cached, and similar cases share them.
///
/// The choice depends only on the case's record. The cache, other cases and the host affect how long the quiet
/// run takes, but not which run is chosen.
package struct QuietRunNeed: Sendable {
    /// The survey that needs the quiet run, as an index into ``SurveyRecord/readings``.
    package let reading: Int
    /// The plan of the quiet run that the case should look for in the cache.
    ///
    /// A case tries a fixed list of plans, from the simplest to the one most like the case. This is the first plan that
    /// it has not tried. It is nil if the case has tried them all, and only wants to repeat the last one.
    package let next: QuietRun.Plan?
    /// The plan to run in a new sandbox if the cache has no result for ``next``.
    ///
    /// It can be longer than ``next``, because a long run also gives the results of shorter runs on its way. The run
    /// stops early when the case needs no more results.
    package let goal: QuietRun.Plan

    /// Finds the next quiet run; nil if every difference is explained, or if no further quiet run can change the result.
    package init?(of record: CaseRecord) {
        guard let survey = record.survey, let rules = record.rules,
            Ruling.finalObjection(to: record)?.cause != .leftBehind
        else {
            return nil
        }
        var isAlreadyUnproven = false
        for index in survey.readings.indices {
            let compared = ComparedReading(at: index, of: survey, in: record, by: rules)
            guard compared.mayWorsenResult(ofUnprovenCase: isAlreadyUnproven) else { continue }
            if compared.failsDespiteQuietRuns { return nil }
            if let need = compared.nextNeed {
                self = need
                return
            }
            // No further quiet run can be made for this survey. So a difference that is still unexplained keeps the
            // case from passing, and quiet runs for later surveys would be wasted.
            guard compared.comparison.differences.isEmpty else { return nil }
            // The case is at worst unproven so far, but a later survey may still fail it.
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

extension CaseRecord {
    /// Whether the fate of an applied change depends on rows that only a quiet run can still excuse.
    package var hasOtherRows: Bool {
        guard change != nil, let rules, !Ruling.hasFailedEarly(self) else { return false }
        return survey?.hasOtherRows(by: rules) == true
    }

    /// Whether a change has failed for the data that it has lost, so that no later check can alter the verdict.
    package var hasLostData: Bool { (hasFinalLoss || hasOtherRows) && Ruling.failedSurvey(in: self) != nil }
}

/// A survey after the recovery or the change, compared with the survey from before the fault or the change.
private struct ComparedReading {
    private let record: CaseRecord
    private let survey: SurveyRecord
    private let index: Int
    private let reading: SurveyRecord.Reading
    let comparison: SurveyComparison

    init(at index: Int, of survey: SurveyRecord, in record: CaseRecord, by rules: RecoveryRules) {
        self.record = record
        self.survey = survey
        self.index = index
        reading = survey.readings[index]
        comparison = survey.compare(reading.after, at: index, by: rules)
    }

    /// Whether this survey could make the verdict worse, so that a quiet run is worth its time.
    ///
    /// A difference can fail a case. An item that could not be checked can only make it unproven, which changes nothing
    /// if the case is already unproven.
    func mayWorsenResult(ofUnprovenCase isUnproven: Bool) -> Bool {
        isUnproven ? !comparison.differences.isEmpty : comparison.hasFindings || hasNewStatements
    }

    private var hasNewStatements: Bool {
        guard record.draft.case == Verdict.applyCase, let kept = survey.harmlessEffects?.kept else {
            return false
        }
        return survey.emptyTables(of: kept, readings: index + 1).haveNewStatements
    }

    var failsDespiteQuietRuns: Bool {
        // A quiet run cannot excuse a clear loss. It also cannot excuse a difference in data that was restored from
        // a backup, because a quiet run does not have that data.
        let hasUnexplainableDifference = comparison.differences.contains { difference in
            difference.isFinal(named: survey.named) || survey.restored?.has(difference.item) == true
        }
        if hasUnexplainableDifference { return true }
        guard record.change != nil else { return false }
        if Ruling.hasFailedEarly(record) { return true }
        // Some losses never happen by themselves, such as a dropped column.
        return comparison.differences.contains(where: \.neverHappensByItself)
            || (index == 0 && comparison.hasFinalLoss)
    }

    /// Nil if the case has tried all plans and needs no repetition, or if the latest quiet run ended with an error.
    var nextNeed: QuietRunNeed? {
        let casePlan = planLikeTheCase
        let simplestPlan = QuietRun.Plan.plain(restarts: casePlan.restarts)
        let plansInOrder = simplestPlan.stages + casePlan.stages
        let usedRuns = survey.quietRuns(for: reading.after, at: index)
        let usedPlans = usedRuns.map(\.plan)
        let nextPlan = plansInOrder.first { !usedPlans.contains($0) }
        let wantsFreshRun = needsFreshRun(after: usedRuns.filter { $0.plan == casePlan })
        guard reading.quietRuns.last?.doubt == nil, nextPlan != nil || wantsFreshRun else { return nil }
        // The goal is the plan that will really be run, so it must include `nextPlan` as one of its stages.
        if let nextPlan, !casePlan.stages.contains(nextPlan) {
            return QuietRunNeed(reading: index, next: nextPlan, goal: simplestPlan)
        }
        return QuietRunNeed(reading: index, next: nextPlan, goal: casePlan)
    }

    private var planLikeTheCase: QuietRun.Plan {
        // After a change, the lab is surveyed (index 0), runs its backup jobs, and is surveyed again (index 1).
        let followsJobsOfChange = record.change != nil && index > 0
        return QuietRun.Plan(
            takesBackup: record.backedUp != nil || followsJobsOfChange,
            repeatsRequests: !survey.plainRequests.isEmpty && !comparison.isHarmedByRequests,
            restarts: survey.before.hasRestarted(by: reading.after),
            seconds: QuietRun.Plan.length(covering: reading.length))
    }

    /// Earlier runs with the same plan may have missed something that changes by itself.
    ///
    /// For example, a job that starts at a fixed time may have run during the case, but not during the quiet run.
    private func needsFreshRun(after earlierRuns: [QuietRun]) -> Bool {
        comparison.mayBeChance && !areEnough(earlierRuns)
    }

    /// One run can miss something that changes only now and then, so two runs with the same plan are needed.
    ///
    /// For a change, a person is waiting for the verdict. So one run is enough there, if it is fresh.
    private func areEnough(_ runs: [QuietRun]) -> Bool {
        let isChange = record.change != nil
        return runs.count >= 2 || (isChange && runs.contains { $0.isFresh == true })
    }
}
