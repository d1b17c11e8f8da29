import DrillManifest
package import Evidence
import Findings
package import Judges
import Questions
import Surveys

/// Sends the lab the same client requests as before the change or the fault, and records the new answers.
///
/// A request may change data, such as a visit counter, and a survey would report that as a difference. So requests that
/// may change data are only sent after the last survey.
package struct Ask: Phase {
    package let cause = Verdict.Cause.answers
    /// The requests to send, each with the answer of the unchanged lab; a failure if those answers could not be read.
    package let base: Result<Specification, Objection>
    /// Whether this phase runs before the case's last survey.
    var isEarly = false
    /// Whether `base` has the questions behind the logins, which must be the last thing that a case does to its lab.
    private var isBehindLogins = false

    init(behindLogins base: Specification) {
        self.base = .success(base)
        isBehindLogins = true
    }

    package init(base: Result<Specification, Objection>, isEarly: Bool = false) {
        self.base = base
        self.isEarly = isEarly
    }

    /// After a failed check, the final `Ask` still runs, to show which requests are broken.
    package var explainsFailure: Bool { !isEarly }

    package func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let system = lab.system
        guard let surveyed = record.survey?.lastReadingBegan else { return }
        // A survey begins only when the lab is healthy. It has been so since then, unless we have restarted something.
        let healthySince = max(surveyed, record.change?.lastRestart?.upperBound ?? 0)
        if mayDisturbLaterSurvey { return }
        // The requests are sent at most once before a reboot, and once after it.
        let isAfterBoot = record.hasRestarted
        let part: WritableKeyPath<CaseRecord, AnswersRecord?> = isBehindLogins ? \.logins : \.answers
        let hasAlreadyAsked = record[keyPath: part]?.rounds.last?.isAfterBoot == isAfterBoot
        guard !hasAlreadyAsked else { return }
        try await record.doubtOnError(cause, "it is not known whether the lab answers as before") {
            record in
            var base = try base.get()
            if let latest = record.survey?.readings.last?.after { base.questions.addValues(of: latest) }
            var answersRecord = record[keyPath: part] ?? AnswersRecord(base: base.answers)
            let shouldWaitFor = ruleForWaiting(comparedWith: base, record)
            let began = lab.now
            if answersRecord.rounds.isEmpty, !isBehindLogins {
                lab.say("asking what clients get after \(record.subject)")
            }
            let answers = try await system.answers(
                untilLike: base, healthyFor: began - healthySince, isAwaited: shouldWaitFor)
            answersRecord.rounds.append(
                .init(answers, wait: lab.wait(since: began), isAfterBoot: isAfterBoot))
            record[keyPath: part] = answersRecord
        }
    }

    private var mayDisturbLaterSurvey: Bool {
        let areRequestsHarmless = (try? base.get().leavesNoTrace) == true
        return isEarly && !areRequestsHarmless
    }

    /// Returns whether to keep repeating a request whose answer differs, because a service may still be starting.
    private func ruleForWaiting(comparedWith base: Specification, _ record: CaseRecord) -> (AnswerDifference)
        -> Bool
    {
        let allowedByUser = Declarations(patterns: record.rules?.mayDiffer ?? [])
        let earlierRounds = isBehindLogins ? [] : record.answers?.rounds ?? []
        let knownDifferences = earlierRounds.flatMap { round in
            AnswerComparison(of: round.answers, with: base.answers).differences
        }
        let noCheckHasFailed = record.holds
        return { difference in
            let isNew = !knownDifferences.contains(difference)
            guard noCheckHasFailed, isNew else { return false }
            let entriesThatAllowIt = difference.entries(among: allowedByUser)
            return entriesThatAllowIt.isEmpty
        }
    }
}

/// Checks that clients get the same answers after a recovery as before the fault.
///
/// This is only done if the recovery has changed settings, accounts, owners or file modes. Otherwise the survey is enough.
struct AskAfterRecovery: Phase {
    let cause = Verdict.Cause.answers

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, record.surveysData,
            let quietRuns = lab.quietRuns, let survey = record.survey
        else { return }
        let mayAnswerDifferently = survey.hasOtherSetUp(by: rules) || survey.hasOtherPermissions(by: rules)
        guard mayAnswerDifferently else { return }
        let base = try await Result.catchingAsUnproven {
            try await quietRuns.specification(in: .beside, say: lab.say)
        }
        try await Ask(base: base).run(in: lab, &record)
    }
}

extension Result where Failure == Objection {
    /// Runs `ask`, which sends client requests to the unchanged lab, and returns its result.
    ///
    /// An error becomes `.failure`, so that the other checks can go on.
    package static func catchingAsUnproven(_ ask: () async throws -> Success) async throws -> Self {
        do { return .success(try await ask()) } catch let objection as Objection {
            return .failure(objection)
        } catch  where !Task.isCancelled {
            return .failure(.unproven(.answers, "the healthy lab could not be asked: \(error)"))
        }
    }
}
