import Evidence
import Surveys

/// Decides whether a lab still has everything that it had before the fault or the change.
///
/// It compares two surveys, so it also finds losses for which nobody has written a check.
struct SurveyCheck {
    private let record: CaseRecord
    private let survey: SurveyRecord
    private let rules: RecoveryRules
    private let reading: SurveyRecord.Reading
    private let quietRuns: [QuietRun]
    let comparison: SurveyComparison

    /// Returns one check for each survey after the recovery, up to the first survey that has differences.
    static func all(in record: CaseRecord) -> [SurveyCheck] {
        guard let survey = record.survey, let rules = record.rules else { return [] }
        var checks: [SurveyCheck] = []
        for (index, reading) in survey.readings.enumerated() {
            let check = SurveyCheck(
                record: record, survey: survey, rules: rules, reading: reading,
                quietRuns: survey.quietRuns(for: reading.after, at: index),
                comparison: survey.compare(reading.after, at: index, by: rules))
            checks.append(check)
            if !check.comparison.differences.isEmpty { break }
        }
        return checks
    }

    var objections: [Objection] {
        guard !comparison.differences.isEmpty else { return doubts }
        // If a survey during the case timed out, we cannot tell what caused the differences.
        let differences: Explanation = "these differ: \(Explanation(comparison.differences.facts))"
        return [timeout(in: surveysDuringTheCase, besides: differences) ?? objectionToDifferences]
    }

    /// The surveys that show what the backup and the fault have changed.
    private var surveysDuringTheCase: [LabSurvey] {
        [survey.history.afterBackup, survey.history.beforeFault, survey.history.afterFault]
    }

    /// The reasons why the case is unproven although no difference was found.
    private var doubts: [Objection] {
        var doubts: [Objection] = []
        if comparison.isIncomplete {
            let unread = Explanation(comparison.unread)
            doubts.append(
                .unproven(.survey, "what was read before \(record.event) cannot be read now: \(unread)"))
        }
        let allSurveys = [survey.before, reading.after] + surveysDuringTheCase
        if let timedOut = timeout(in: allSurveys) { doubts.append(timedOut) }
        if !comparison.unseen.isEmpty { doubts.append(objectionToUnseenItems) }
        return doubts
    }

    private var objectionToUnseenItems: Objection {
        var objection = Objection.unproven(.notSeen, Explanation(comparison.unseen.facts))
        objection.listedFacts = objection.explanation.facts.count
        return objection
    }

    /// If a quiet run that might have explained the differences went wrong, the case is only unproven.
    private var objectionToDifferences: Objection {
        let lines =
            record.change == nil ? comparison.differences.facts : Effect.facts(of: comparison.differences)
        let facts = Explanation(lines)
        var objection: Objection
        if let error = errorOfQuietRun {
            let doubt: Explanation =
                "this may also change without a fault, but the quiet run that would show it has failed: \(error)"
            objection = .unproven(.survey, facts + doubt)
        } else {
            // The failure counts as a timeout if a longer wait might have removed every difference. An example is a
            // service that is still starting.
            let wait = comparison.mayAllPass ? reading.wait : nil
            objection = .failed(.survey, facts + Explanation(likelyCauses), withoutOutput: facts, after: wait)
        }
        objection.listedFacts = facts.facts.count
        return objection
    }

    private var errorOfQuietRun: String? {
        guard let lastRun = reading.quietRuns.last else { return nil }
        // A lab that skips the restart may not survive a reboot, so a quiet run with a reboot may always end with an
        // error. That error must not turn a failed case into an unproven one.
        if rules.skipRestart != nil, lastRun.plan.restarts { return nil }
        return lastRun.doubt
    }

    /// At most one sentence, which names the section's HTTP request that probably caused the differences.
    private var likelyCauses: [String] {
        let words = "the likely cause is the request at"
        if comparison.isHarmedByRequests, let request = survey.plainRequests.last {
            return ["\(words) \(request), which may change no more than \(MaskLimit.few) cells"]
        }
        var unrepeatedRequests = survey.otherRequests
        if quietRuns.contains(where: \.lacksRequest) { unrepeatedRequests += survey.plainRequests }
        // An HTTP request in the section may change a value, such as a counter of visits. If no quiet run could repeat
        // the request, that new value looks like damage. So name the request, unless data is missing too.
        guard comparison.hasOnlyOtherValues, let request = unrepeatedRequests.last else { return [] }
        return ["\(words) \(request), which a quiet run cannot repeat"]
    }

    /// Returns an objection if one of the surveys ran out of time while it read something.
    private func timeout(in surveys: [LabSurvey], besides otherFacts: Explanation = Explanation([]))
        -> Objection?
    {
        let allUnread = surveys.flatMap(\.unread)
        guard let unread = allUnread.first(where: { $0.isTimeout == true }) else { return nil }
        let words: Explanation = "a reading ran out of time: \(unread.place): \(unread.what)"
        return .unproven(.survey, words + otherFacts, next: "run the case again on an idle host")
    }

    private var unread: [String] {
        var descriptions = comparison.unread.map(record.shown)
        if !record.surveysData { descriptions.append("all data, since a real backup replaces it") }
        return descriptions
    }

    var limits: [String] {
        let words = SurveyWords(caseName: record.draft.case, comparison: comparison)
        return words.notes(unread: unread, isFirstReading: false)
    }

    /// The `survey` part of the verdict, without the list of the items that the fault damaged.
    var summary: Verdict.Survey {
        var report = Verdict.Survey(
            compared: comparison.compared, differences: comparison.differences.lines,
            declared: comparison.declared.map(\.words), changesByItself: comparison.churning,
            onlyCounted: comparison.onlyCounted, notRead: unread, seconds: survey.seconds)
        report.quietRuns = quietRuns.map { "\($0.id): \($0.plan.words)" }.distinct
        report.warnedItems = warnedItems
        report.declaredItems = comparison.declared.labels
        report.scheduledJobs = scheduledJobs
        report.hasLostData = comparison.hasLostData ? true : nil
        return report
    }

    /// The labels of the items that the verdict only warns about, such as lost logs.
    ///
    /// It is nil if there are none, or if the survey already keeps the case from passing.
    private var warnedItems: [String]? {
        let hasFindings = !comparison.differences.isEmpty || !comparison.unseen.isEmpty
        return hasFindings ? nil : (comparison.tolerated + comparison.excused).labels
    }

    /// For the label of each crontab, CronJob and timer, the number of jobs that it holds.
    private var scheduledJobs: [String: Int] {
        let lab = record.isDrill ? survey.before : reading.after
        var counts: [String: Int] = [:]
        for schedule in lab.items(.crontab) + lab.items(.cronJob) + lab.items(.timer) {
            counts[schedule.label, default: 0] += schedule.count ?? 1
        }
        return counts
    }

    /// Only the first reading, which is the survey right after the recovery, adds warnings.
    func fill(_ verdict: inout Verdict, isFirstReading: Bool) {
        let destruction = self.destruction
        verdict.survey = summaryWithDamage(destruction)
        var words = SurveyWords(caseName: verdict.case, comparison: comparison)
        words.neverDestroyed = destruction?.neverDestroyed ?? [:]
        if isFirstReading, !words.warnings.isEmpty {
            verdict.warnings = (verdict.warnings ?? []) + words.warnings
        }
        for note in words.notes(unread: unread, isFirstReading: isFirstReading) { verdict.noteOnce(note) }
        for sentence in comparison.advice { verdict.advise(sentence) }
    }

    private func summaryWithDamage(_ destruction: Destruction?) -> Verdict.Survey {
        var report = summary
        let damagedItems = comparison.accounts.map(Verdict.Survey.Hit.init)
        report.account(for: damagedItems, notSeen: comparison.unseen.map(\.words))
        if let destruction {
            report.destroyed = destruction.whole
            report.partlyDestroyed = destruction.partial
        }
        return report
    }

    /// The data that this case's fault has destroyed, and related data that no case ever destroys.
    ///
    /// To find the second kind, we must know what the faults of all other cases damage. The value is nil if that is
    /// unknown, if the targets of this case's fault are unknown, or if data is not compared.
    private var destruction: Destruction? {
        guard record.surveysData else { return nil }
        guard let ownTargets = rules.targets, let otherTargets = rules.targetsOfOthers else { return nil }
        return Destruction(
            in: survey.before, history: survey.history, own: ownTargets, others: otherTargets,
            comparison: comparison)
    }
}

extension [SurveyComparison.ItemFinding] {
    /// The labels of the first 100 items; nil if there are no findings.
    fileprivate var labels: [String]? { isEmpty ? nil : prefix(100).map(\.item.label) }
}

extension Verdict.Survey.Hit {
    fileprivate init(_ account: SurveyComparison.Account) {
        let state: State =
            switch account.state {
            case .back: .back
            case .different: .different
            case .declared: .declared
            case .notSeen: .notSeen
            }
        self.init(what: account.subject, state: state, detail: account.detail)
    }
}
