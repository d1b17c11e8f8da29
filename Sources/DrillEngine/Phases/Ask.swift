import Evidence
import Judges
import Questions
import Surveys

/// Repeats the requests from before the change or the fault, and records the lab's new answers.
///
/// A request may change data, such as a visit counter. Such requests are only sent after the last survey.
struct Ask: Phase {
    let cause = Verdict.Cause.answers
    /// The requests with the base's answers, or the reason why they are not known.
    let base: Result<Specification, Objection>
    /// Whether a survey may follow this phase.
    ///
    /// If so, the phase is skipped unless its requests are known to change no data.
    var isEarly = false

    /// True for the last `Ask` phase: it runs even after a failed change, to show what is broken.
    var explainsFailure: Bool { !isEarly }

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let system = lab.system as? any QuestionedSystem,
            let healthySince = record.survey?.lastReadingBegan, !mayDisturbLaterSurvey
        else { return }
        // The requests are sent at most once before a reboot, and once after it.
        let isAfterBoot = record.rebooted != nil
        let hasAlreadyAsked = record.answers?.rounds.last?.isAfterBoot == isAfterBoot
        guard !hasAlreadyAsked else { return }
        try await record.doubting(cause, "it is not known whether the lab answers as before") { record in
            let base = try base.get()
            var answersRecord = record.answers ?? AnswersRecord(base: base.answers)
            let isWorthWaitingFor = ruleForWaiting(comparedWith: base, record)
            let began = lab.now
            if answersRecord.rounds.isEmpty { lab.say("asking what clients get after \(record.subject)") }
            let answers = try await system.answers(
                untilLike: base, healthyFor: began - healthySince, isAwaited: isWorthWaitingFor)
            answersRecord.rounds.append(
                .init(answers, wait: lab.wait(since: began), isAfterBoot: isAfterBoot))
            record.answers = answersRecord
        }
    }

    /// Whether the requests might change data before a later survey reads it.
    private var mayDisturbLaterSurvey: Bool {
        let areRequestsHarmless = (try? base.get().leavesNoTrace) == true
        return isEarly && !areRequestsHarmless
    }

    /// Returns a function that decides whether to wait for a wrong answer to become right.
    private func ruleForWaiting(comparedWith base: Specification, _ record: CaseRecord) -> (AnswerDifference)
        -> Bool
    {
        let allowedByUser = Declarations(patterns: record.rules?.mayDiffer ?? [])
        let earlierRounds = record.answers?.rounds ?? []
        let knownDifferences = earlierRounds.flatMap { round in
            AnswerComparison(of: round.answers, with: base.answers).differences
        }
        let noCheckHasFailed = record.holds
        return { difference in
            let isNew = !knownDifferences.contains(difference)
            return noCheckHasFailed && isNew && difference.entries(among: allowedByUser).isEmpty
        }
    }
}

/// Checks that clients get the same answers after a recovery as before the fault.
///
/// This is only done if the recovery has changed settings, accounts, owners or file modes. Otherwise the survey is enough.
struct AskAfterRecovery: Phase {
    let cause = Verdict.Cause.answers

    /// Compares the lab's answers with those of a healthy lab, if the recovery has changed settings or permissions.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, rules.areEnforced, record.surveysData,
            lab.system is any QuestionedSystem,
            let quietRuns = lab.quietRuns, let survey = record.survey
        else { return }
        let mayAnswerDifferently = survey.hasOtherSetUp(by: rules) || survey.hasOtherPermissions(by: rules)
        guard mayAnswerDifferently else { return }
        // Get the correct answers from the cache, or from a healthy lab in a second sandbox.
        let base = try await Result.ofBase { try await quietRuns.specification(in: .beside, say: lab.say) }
        let earlierDoubts = record.doubts
        try await Ask(base: base).run(in: lab, &record)
        // These requests affect the verdict only from `schema: 4` of `profile.yml` on.
        let mayAffectResult = rules.accountsForDamage
        if !mayAffectResult { turnNewDoubtsIntoNotes(keeping: earlierDoubts, in: &record) }
    }

    /// Turns each doubt that was added after `earlierDoubts` into a note, so that it does not make the case unproven.
    private func turnNewDoubtsIntoNotes(keeping earlierDoubts: [Objection], in record: inout CaseRecord) {
        for doubt in record.doubts.dropFirst(earlierDoubts.count) {
            record.note(quoting: "Also, \(doubt.reason).")
        }
        record.doubts = earlierDoubts
    }
}

extension Result<Specification, Objection> {
    /// Runs `ask` to get the base's answers.
    ///
    /// An error becomes `.failure`, so that the other checks can go on.
    static func ofBase(_ ask: () async throws -> Specification) async throws -> Self {
        do { return .success(try await ask()) } catch  where !Task.isCancelled {
            return .failure(.unproven(.answers, "the healthy lab could not be asked: \(error)"))
        }
    }
}
