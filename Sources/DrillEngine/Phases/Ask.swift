import Evidence
import Judges
import Questions
import Surveys

/// Asks the lab the questions that its base has answered.
///
/// A request may change data, for example a counter of visits. So this phase comes after the last survey, unless the
/// base has shown that the questions change no data.
struct Ask: Phase {
    let cause = Verdict.Cause.answers
    /// The base's questions and answers, or why they are not known.
    let base: Result<Specification, Objection>
    /// Whether a reboot or another survey may follow.
    var isEarly = false

    /// The last round also runs after a failure, because its answers may show more than a failed probe does.
    var explainsFailure: Bool { !isEarly }

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let system = lab.system as? any QuestionedSystem, let healthy = record.survey?.lastReadingBegan,
            !isEarly || (try? base.get().leavesNoTrace) == true
        else { return }
        let isAfterBoot = record.rebooted != nil
        guard record.answers?.rounds.last?.isAfterBoot != isAfterBoot else { return }
        try await record.doubting(cause, "it is not known whether the lab answers as before") { record in
            let base = try base.get()
            var asked = record.answers ?? AnswersRecord(base: base.answers)
            let declared = Declarations(patterns: record.rules?.mayDiffer ?? [])
            let known = asked.rounds.flatMap {
                AnswerComparison(of: $0.answers, with: base.answers).differences
            }
            let isHealthy = record.holds
            let began = lab.now
            if asked.rounds.isEmpty { lab.say("asking what clients get after \(record.subject)") }
            let answers = try await system.answers(untilLike: base, healthyFor: began - healthy) { loss in
                isHealthy && !known.contains(loss) && loss.entries(among: declared).isEmpty
            }
            asked.rounds.append(.init(answers, wait: lab.wait(since: began), isAfterBoot: isAfterBoot))
            record.answers = asked
        }
    }
}

/// Asks the questions after a recovery that changed settings, accounts, owners or modes; otherwise the survey is enough.
struct AskAfterRecovery: Phase {
    let cause = Verdict.Cause.answers

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, rules.areEnforced, record.surveysData,
            lab.system is any QuestionedSystem,
            let quietRuns = lab.quietRuns, let survey = record.survey,
            survey.hasOtherSetUp(by: rules) || survey.hasOtherPermissions(by: rules)
        else { return }
        let base = try await Result.ofBase { try await quietRuns.specification(in: .beside, say: lab.say) }
        let doubts = record.doubts
        try await Ask(base: base).run(in: lab, &record)
        // Under an older schema, the questions decide nothing.
        guard !rules.accountsForDamage else { return }
        for doubt in record.doubts.dropFirst(doubts.count) { record.note(quoting: "Also, \(doubt.reason).") }
        record.doubts = doubts
    }
}

extension Result<Specification, Objection> {
    /// Runs `ask` and returns its error as a failure, because the other checks can go on without the base's answers.
    static func ofBase(_ ask: () async throws -> Specification) async throws -> Self {
        do { return .success(try await ask()) } catch  where !Task.isCancelled {
            return .failure(.unproven(.answers, "the healthy lab could not be asked: \(error)"))
        }
    }
}
