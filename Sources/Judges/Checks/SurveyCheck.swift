import Evidence
import Surveys

/// Decides whether a lab has all that it had before the fault, whether or not its author has thought of it.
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
        for (index, reading) in survey.readings.enumerated()
        where checks.last?.found.differences.isEmpty != false {
            let all = survey.compare(reading.after, at: index, by: rules)
            checks.append(
                SurveyCheck(
                    record: record, survey: survey, rules: rules, reading: reading,
                    quietRuns: survey.quietRuns(for: reading.after, at: index), all: all,
                    found: rules.counted(of: all)))
        }
        return checks
    }

    var objections: [Objection] {
        let traces = [survey.history.afterBackup, survey.history.beforeFault, survey.history.afterFault]
        guard found.differences.isEmpty else {
            // Without the traces, what the backup or the fault has changed would be blamed on the section.
            return [
                timeout(in: traces, besides: "these differ: \(Explanation(found.differences.facts))")
                    ?? difference
            ]
        }
        let unread: Explanation =
            "what was read before \(record.event) cannot be read now: \(Explanation(found.unread))"
        return [
            found.isIncomplete ? .unproven(.survey, unread) : nil,
            rules.accountsForDamage ? timeout(in: [survey.before, reading.after] + traces) : nil,
            found.unseen.isEmpty ? nil : notSeen,
        ].compactMap(\.self)
    }

    private var notSeen: Objection {
        var objection = Objection.unproven(.notSeen, Explanation(found.unseen.facts))
        objection.listedFacts = objection.explanation.facts.count
        return objection
    }

    private var difference: Objection {
        let facts = Explanation(
            record.change == nil ? found.differences.facts : Effect.facts(of: found.differences))
        var objection = Objection.failed(
            .survey, facts + Explanation(likelyCauses), withoutOutput: facts,
            after: found.mayAllPass ? reading.wait : nil)
        // A lab with `skipRestart` may be known not to survive a boot, and must still be able to fail.
        if let last = reading.quietRuns.last, let doubt = last.doubt,
            rules.skipRestart == nil || !last.plan.restarts
        {
            objection = .unproven(
                .survey,
                facts
                    + "this may also change without a fault, but the quiet run that would show it has failed: \(doubt)"
            )
        }
        objection.listedFacts = facts.facts.count
        return objection
    }

    private var likelyCauses: [String] {
        let words = "the likely cause is the request at"
        if all.isHarmedByRequests, let request = survey.plainRequests.last {
            return ["\(words) \(request), which may change no more than \(MaskLimit.few) cells"]
        }
        let requests =
            survey.otherRequests + (quietRuns.contains(where: \.lacksRequest) ? survey.plainRequests : [])
        return found.hasOnlyOtherValues
            ? requests.suffix(1).map { "\(words) \($0), which a quiet run cannot repeat" } : []
    }

    private func timeout(in surveys: [LabSurvey], besides more: Explanation = Explanation([])) -> Objection? {
        surveys.flatMap(\.unread).first { $0.isTimeout == true }.map { unread in
            .unproven(
                .survey, "a reading ran out of time: \(unread.place): \(unread.what)" + more,
                next: "run the case again on an idle host")
        }
    }

    private var unread: [String] {
        found.unread.map(record.shown)
            + (record.surveysData ? [] : ["all data, since a real backup replaces it"])
    }

    /// Notes about the items that were not compared in full.
    var limits: [String] {
        SurveyWords(caseName: record.draft.case, rules: rules, all: all, found: found).notes(
            unread: unread, isFirst: false)
    }

    /// The verdict's `survey`, without the list of the items that the fault damaged.
    var summary: Verdict.Survey {
        var part = Verdict.Survey(
            compared: found.compared, differences: found.differences.map(\.words),
            declared: found.declared.map(\.words), changesByItself: found.churning,
            onlyCounted: found.onlyCounted, notRead: unread, seconds: survey.seconds)
        part.quietRuns = quietRuns.map { "\($0.id): \($0.plan.words)" }.distinct
        let counted = rules.areEnforced ? found.differences + found.unseen : []
        part.warnedItems =
            counted.isEmpty ? (all.differences + all.unseen + all.tolerated + all.excused).labels : nil
        part.declaredItems = found.declared.labels
        let lab = record.isDrill ? survey.before : reading.after
        let schedules = lab.items(.crontab) + lab.items(.cronJob) + lab.items(.timer)
        part.scheduledJobs = Dictionary(schedules.map { ($0.label, $0.count ?? 1) }, uniquingKeysWith: +)
        return part
    }

    /// Adds the survey of a recovery to the verdict, including the items that the fault damaged.
    func fill(_ verdict: inout Verdict, isFirst: Bool) {
        var part = summary
        if rules.areEnforced {
            part.account(for: all.accounts.map(Verdict.Survey.Hit.init), notSeen: all.unseen.map(\.words))
        }
        var words = SurveyWords(caseName: verdict.case, rules: rules, all: all, found: found)
        if rules.areEnforced, record.surveysData, let own = rules.targets, let others = rules.targetsOfOthers
        {
            let destruction = Destruction(
                in: survey.before, history: survey.history, own: own, others: others, comparison: all)
            part.destroyed = destruction.whole
            part.partlyDestroyed = destruction.partial
            words.neverDestroyed = destruction.neverDestroyed
        }
        verdict.survey = part
        if isFirst, !words.warnings.isEmpty { verdict.warnings = (verdict.warnings ?? []) + words.warnings }
        for note in words.notes(unread: unread, isFirst: isFirst) { verdict.noteOnce(note) }
        for sentence in found.advice where rules.areEnforced { verdict.advise(sentence) }
    }
}

extension [SurveyComparison.ItemFinding] {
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
