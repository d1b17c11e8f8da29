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
    /// The full comparison, as the newest schema makes it.
    let all: SurveyComparison
    /// The part of the comparison that counts under the schema of the case's manifest.
    let found: SurveyComparison

    /// Returns one check for each survey after the recovery, up to the first survey that has differences.
    static func all(in record: CaseRecord) -> [SurveyCheck] {
        guard let survey = record.survey, let rules = record.rules else { return [] }
        var checks: [SurveyCheck] = []
        for (index, reading) in survey.readings.enumerated() {
            let all = survey.compare(reading.after, at: index, by: rules)
            let check = SurveyCheck(
                record: record, survey: survey, rules: rules, reading: reading,
                quietRuns: survey.quietRuns(for: reading.after, at: index), all: all,
                found: rules.counted(of: all))
            checks.append(check)
            if !check.found.differences.isEmpty { break }
        }
        return checks
    }

    var objections: [Objection] {
        guard !found.differences.isEmpty else { return doubts }
        // If a survey during the case timed out, the differences may come from the backup or the fault. The
        // section must not be blamed for them.
        let differences: Explanation = "these differ: \(Explanation(found.differences.facts))"
        return [timeout(in: surveysDuringTheCase, besides: differences) ?? objectionToDifferences]
    }

    /// The surveys that show what the backup and the fault have changed.
    private var surveysDuringTheCase: [LabSurvey] {
        [survey.history.afterBackup, survey.history.beforeFault, survey.history.afterFault]
    }

    /// The reasons why the case is unproven although no difference was found.
    private var doubts: [Objection] {
        var doubts: [Objection] = []
        if found.isIncomplete {
            let unread = Explanation(found.unread)
            doubts.append(
                .unproven(.survey, "what was read before \(record.event) cannot be read now: \(unread)"))
        }
        let allSurveys = [survey.before, reading.after] + surveysDuringTheCase
        if rules.accountsForDamage, let timedOut = timeout(in: allSurveys) { doubts.append(timedOut) }
        if !found.unseen.isEmpty { doubts.append(objectionToUnseenItems) }
        return doubts
    }

    /// The objection that some damaged items could not be compared, so it is not known whether they are back.
    private var objectionToUnseenItems: Objection {
        var objection = Objection.unproven(.notSeen, Explanation(found.unseen.facts))
        objection.listedFacts = objection.explanation.facts.count
        return objection
    }

    /// A failure that lists the differences, or an unproven result if a needed quiet run has failed.
    private var objectionToDifferences: Objection {
        let lines = record.change == nil ? found.differences.facts : Effect.facts(of: found.differences)
        let facts = Explanation(lines)
        var objection: Objection
        if let error = errorOfQuietRun {
            let doubt: Explanation =
                "this may also change without a fault, but the quiet run that would show it has failed: \(error)"
            objection = .unproven(.survey, facts + doubt)
        } else {
            let wait = found.mayAllPass ? reading.wait : nil
            objection = .failed(.survey, facts + Explanation(likelyCauses), withoutOutput: facts, after: wait)
        }
        objection.listedFacts = facts.facts.count
        return objection
    }

    /// The error of the last quiet run, which might otherwise have explained the differences.
    private var errorOfQuietRun: String? {
        guard let lastRun = reading.quietRuns.last else { return nil }
        // A lab with `skipRestart` may be known not to survive a reboot. Its case must still be able to fail.
        if rules.skipRestart != nil, lastRun.plan.restarts { return nil }
        return lastRun.doubt
    }

    /// Names the HTTP request in the section that probably caused the differences; empty if there is none.
    private var likelyCauses: [String] {
        let words = "the likely cause is the request at"
        if all.isHarmedByRequests, let request = survey.plainRequests.last {
            return ["\(words) \(request), which may change no more than \(MaskLimit.few) cells"]
        }
        var unrepeatedRequests = survey.otherRequests
        if quietRuns.contains(where: \.lacksRequest) { unrepeatedRequests += survey.plainRequests }
        guard found.hasOnlyOtherValues, let request = unrepeatedRequests.last else { return [] }
        return ["\(words) \(request), which a quiet run cannot repeat"]
    }

    /// Returns an objection if one of the surveys ran out of time while it read something.
    private func timeout(in surveys: [LabSurvey], besides more: Explanation = Explanation([])) -> Objection? {
        let allUnread = surveys.flatMap(\.unread)
        guard let unread = allUnread.first(where: { $0.isTimeout == true }) else { return nil }
        let words: Explanation = "a reading ran out of time: \(unread.place): \(unread.what)"
        return .unproven(.survey, words + more, next: "run the case again on an idle host")
    }

    /// Descriptions of the things that the survey did not read.
    private var unread: [String] {
        var descriptions = found.unread.map(record.shown)
        if !record.surveysData { descriptions.append("all data, since a real backup replaces it") }
        return descriptions
    }

    /// Notes about the items that were not compared in full.
    var limits: [String] {
        let words = SurveyWords(caseName: record.draft.case, rules: rules, all: all, found: found)
        return words.notes(unread: unread, isFirst: false)
    }

    /// The verdict's `survey`, without the list of the items that the fault damaged.
    var summary: Verdict.Survey {
        var part = Verdict.Survey(
            compared: found.compared, differences: found.differences.map(\.words),
            declared: found.declared.map(\.words), changesByItself: found.churning,
            onlyCounted: found.onlyCounted, notRead: unread, seconds: survey.seconds)
        part.quietRuns = quietRuns.map { "\($0.id): \($0.plan.words)" }.distinct
        part.warnedItems = warnedItems
        part.declaredItems = found.declared.labels
        part.scheduledJobs = scheduledJobs
        return part
    }

    /// The labels of the items that only cause a warning; nil if any item fails the case or makes it unproven.
    private var warnedItems: [String]? {
        let hasFindings = !found.differences.isEmpty || !found.unseen.isEmpty
        if rules.areEnforced, hasFindings { return nil }
        return (all.differences + all.unseen + all.tolerated + all.excused).labels
    }

    /// The number of jobs in each crontab, CronJob and timer, by its label.
    private var scheduledJobs: [String: Int] {
        let lab = record.isDrill ? survey.before : reading.after
        var counts: [String: Int] = [:]
        for schedule in lab.items(.crontab) + lab.items(.cronJob) + lab.items(.timer) {
            counts[schedule.label, default: 0] += schedule.count ?? 1
        }
        return counts
    }

    /// Adds the survey of a recovery to the verdict, including the items that the fault damaged.
    func fill(_ verdict: inout Verdict, isFirst: Bool) {
        var part = summary
        if rules.areEnforced {
            part.account(for: all.accounts.map(Verdict.Survey.Hit.init), notSeen: all.unseen.map(\.words))
        }
        var words = SurveyWords(caseName: verdict.case, rules: rules, all: all, found: found)
        if let destruction {
            part.destroyed = destruction.whole
            part.partlyDestroyed = destruction.partial
            words.neverDestroyed = destruction.neverDestroyed
        }
        verdict.survey = part
        if isFirst, !words.warnings.isEmpty { verdict.warnings = (verdict.warnings ?? []) + words.warnings }
        for note in words.notes(unread: unread, isFirst: isFirst) { verdict.noteOnce(note) }
        for sentence in found.advice where rules.areEnforced { verdict.advise(sentence) }
    }

    /// The data that the fault has destroyed; nil if the case does not compare data or has no known targets.
    private var destruction: Destruction? {
        guard rules.areEnforced, record.surveysData else { return nil }
        guard let own = rules.targets, let others = rules.targetsOfOthers else { return nil }
        return Destruction(
            in: survey.before, history: survey.history, own: own, others: others, comparison: all)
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
