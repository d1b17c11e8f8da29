import Evidence
import Judges
import Surveys

/// Runs the scheduled jobs after a recovery that has changed settings, accounts or roles.
///
/// This phase comes last, because a job may stop a service, and quiet runs do not run these jobs.
struct SaveAgain: Phase {
    let cause = Verdict.Cause.backup

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, rules.accountsForDamage, record.surveysData,
            let survey = record.survey, let last = survey.readings.last?.after,
            survey.hasOtherSetUp(by: rules)
        else { return }
        guard let healthy = lab.quietRuns?.lab as? RestoredQuietLab,
            let jobs = healthy.fixture.environment.jobs
        else {
            return record.draft.note(
                "The lab's settings have changed, and only `drillctl run` checks that its jobs still save its data."
            )
        }
        try await record.doubting(cause, "it is not known what the jobs save after the recovery") { record in
            let saved = try await lab.runJobs(jobs, surveyedAs: last, &record)
            // If a job has disappeared, the survey already reports that.
            guard !saved.jobs.isEmpty else { return }
            record.survey?.savedBefore = try await healthy.savedData(by: jobs, in: .beside) {
                lab.say("running the scheduled jobs without the fault, to see what they save")
            }
            record.survey?.savedAfter = saved
        }
    }
}
