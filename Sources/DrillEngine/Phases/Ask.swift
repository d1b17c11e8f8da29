import Evidence
import Judges
import Questions
import Surveys

/// Sends the lab the same requests as its base, for example for web pages, and records the answers.
///
/// A request may change data, for example a counter of visits. So this phase comes after the last survey, unless the
/// base has shown that the requests change no data.
struct Ask: Phase {
    let cause = Verdict.Cause.answers
    /// The requests with the base's answers, or the reason why they are not known.
    let base: Result<Specification, Objection>
    /// Whether a survey may still follow this phase; the requests are then only sent if they are known to change no data.
    var isEarly = false

    /// The last `Ask` phase runs even if the change has failed, because the answers may show more than a failed probe does.
    var explainsFailure: Bool { !isEarly }

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let system = lab.system as? any QuestionedSystem,
            let healthySince = record.survey?.lastReadingBegan,
            !isEarly || (try? base.get().leavesNoTrace) == true
        else { return }
        let isAfterBoot = record.rebooted != nil
        // The requests are sent at most once before a reboot, and once after it.
        guard record.answers?.rounds.last?.isAfterBoot != isAfterBoot else { return }
        try await record.doubting(cause, "it is not known whether the lab answers as before") { record in
            let base = try base.get()
            var answersRecord = record.answers ?? AnswersRecord(base: base.answers)
            let declared = Declarations(patterns: record.rules?.mayDiffer ?? [])
            let earlierDifferences = answersRecord.rounds.flatMap {
                AnswerComparison(of: $0.answers, with: base.answers).differences
            }
            let isHealthy = record.holds
            let began = lab.now
            if answersRecord.rounds.isEmpty { lab.say("asking what clients get after \(record.subject)") }
            // A missing answer is only waited for if the lab is healthy, and the loss is neither known nor allowed.
            let answers = try await system.answers(untilLike: base, healthyFor: began - healthySince) {
                loss in
                isHealthy && !earlierDifferences.contains(loss) && loss.entries(among: declared).isEmpty
            }
            answersRecord.rounds.append(
                .init(answers, wait: lab.wait(since: began), isAfterBoot: isAfterBoot))
            record.answers = answersRecord
        }
    }
}

/// Checks that clients get the same answers after a recovery as before the fault.
///
/// This is only done if the recovery has changed settings, accounts, owners or file modes. Otherwise the survey is enough.
struct AskAfterRecovery: Phase {
    let cause = Verdict.Cause.answers

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, rules.areEnforced, record.surveysData,
            lab.system is any QuestionedSystem,
            let quietRuns = lab.quietRuns, let survey = record.survey,
            survey.hasOtherSetUp(by: rules) || survey.hasOtherPermissions(by: rules)
        else { return }
        let base = try await Result.ofBase { try await quietRuns.specification(in: .beside, say: lab.say) }
        let earlierDoubts = record.doubts
        try await Ask(base: base).run(in: lab, &record)
        // If `profile.yml` has a `schema` below 4, these requests must not affect the result. So any new reason to call
        // the case unproven becomes a note.
        guard !rules.accountsForDamage else { return }
        for doubt in record.doubts.dropFirst(earlierDoubts.count) {
            record.note(quoting: "Also, \(doubt.reason).")
        }
        record.doubts = earlierDoubts
    }
}

extension Result<Specification, Objection> {
    /// Runs `ask` to get the base's answers, and returns any error as `.failure`, because the other checks can still go on.
    static func ofBase(_ ask: () async throws -> Specification) async throws -> Self {
        do { return .success(try await ask()) } catch  where !Task.isCancelled {
            return .failure(.unproven(.answers, "the healthy lab could not be asked: \(error)"))
        }
    }
}
