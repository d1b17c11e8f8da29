import Evidence
import Surveys

/// One survey after the recovery or the change, compared with the one from before.
///
/// So it also finds losses for which nobody has written a check.
struct ComparedSurvey {
    let record: CaseRecord
    private let survey: SurveyRecord
    private let rules: RecoveryRules
    let reading: SurveyRecord.Reading
    private let quietRuns: [QuietRun]
    let comparison: SurveyComparison

    /// Returns each survey after the recovery, up to the first survey that has differences.
    static func all(in record: CaseRecord) -> [ComparedSurvey] {
        guard let survey = record.survey, let rules = record.rules else { return [] }
        var all: [ComparedSurvey] = []
        for (index, reading) in survey.readings.enumerated() {
            let compared = ComparedSurvey(
                record: record, survey: survey, rules: rules, reading: reading,
                quietRuns: survey.quietRuns(for: reading.after, at: index),
                comparison: survey.compare(reading.after, at: index, by: rules))
            all.append(compared)
            if !compared.comparison.differences.isEmpty { break }
        }
        return all
    }

    var findings: [DataFinding] { kindsOfFindings.map { DataFinding(kind: $0, survey: self) } }

    private var kindsOfFindings: [DataFinding.Kind] {
        // These show what the backup and the fault have changed.
        let duringTheCase = [
            survey.history.afterBackup, survey.history.beforeFault, survey.history.afterFault,
        ]
        func timeout(in surveys: [LabSurvey]) -> DataFinding.Kind? {
            surveys.flatMap(\.unread).first { $0.isTimeout == true }.map {
                .timeout($0, besides: comparison.differences)
            }
        }

        guard comparison.differences.isEmpty else {
            return [
                timeout(in: duringTheCase) ?? .differences(comparison.differences, doubt: errorOfQuietRun)
            ]
        }
        let doubts = [
            comparison.isIncomplete ? .unread(comparison.unread) : nil,
            timeout(in: [survey.before, reading.after] + duringTheCase),
            comparison.unseen.isEmpty ? nil : .unseen(comparison.unseen),
        ]
        return doubts.compactMap(\.self)
    }

    private var errorOfQuietRun: String? {
        guard let lastRun = reading.quietRuns.last else { return nil }
        // A lab that skips the restart may not survive a reboot, so a quiet run with a reboot may always end with an
        // error. That error must not turn a failed case into an unproven one.
        if rules.skipRestart != nil, lastRun.plan.restarts { return nil }
        return lastRun.doubt
    }

    /// At most one sentence, which names the section's HTTP request that probably caused the differences.
    var likelyCauses: [String] {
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

    private var unread: [String] {
        var descriptions = comparison.unread.map(record.shown)
        if !record.surveysData { descriptions.append("all data, since a real backup replaces it") }
        return descriptions
    }

    var limits: [String] {
        let words = SurveyWords(caseName: record.draft.case, comparison: comparison)
        return words.notes(unread: unread)
    }

    /// The `survey` part of the verdict, without the list of the items that the fault damaged.
    var summary: Verdict.Survey {
        var report = Verdict.Survey(
            compared: comparison.compared, differences: comparison.differences.lines,
            declared: comparison.declared.map(\.words), changesByItself: comparison.churning,
            onlyCounted: comparison.onlyCounted, notRead: unread, seconds: survey.seconds)
        report.quietRuns = quietRuns.map { "\($0.id): \($0.plan.words)" }.distinct

        report.declaredItems = comparison.declared.labels
        report.scheduledJobs = scheduledJobs
        report.hasLostData = comparison.hasLostData ? true : nil
        return report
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

    func fill(_ verdict: inout Verdict, isFirstReading: Bool) {
        let destruction = destruction
        verdict.survey = summaryWithDamage(destruction)
        var words = SurveyWords(caseName: verdict.case, comparison: comparison)
        words.neverDestroyed = destruction?.neverDestroyed ?? [:]
        for note in words.notes(unread: unread) + (isFirstReading ? words.notesOnRecovery : []) {
            verdict.noteOnce(note)
        }
        for warning in words.warningsOnOutdatedEntries { verdict.warn(warning) }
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
