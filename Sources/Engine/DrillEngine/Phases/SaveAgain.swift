import DrillManifest
import Evidence
import Judges
import Surveys

/// Checks that scheduled jobs, such as backups, still work after a recovery has changed settings, accounts or roles.
///
/// This phase comes last, because a job may stop a service or change data. A later survey would report that as damage.
struct SaveAgain: Phase {
    let cause = Verdict.Cause.backup

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, record.surveysData,
            let survey = record.survey, let lastSurvey = survey.readings.last?.after
        else { return }
        let hasChangedSettings = survey.hasOtherSetUp(by: rules)
        guard hasChangedSettings, let healthyLab = lab.quietRuns?.maker else { return }
        try await record.doubtOnError(cause, "it is not known what the jobs save after the recovery") {
            record in
            let saved = try await lab.runJobs(healthyLab.jobs, surveyedAs: lastSurvey, &record)
            // Without jobs there is nothing to compare. If the recovery has removed a job, the survey reports that.
            guard !saved.jobs.isEmpty else { return }
            record.survey?.savedBefore = try await healthyLab.savedData(in: .beside) {
                lab.say("running the scheduled jobs without the fault, to see what they save")
            }
            record.survey?.savedAfter = saved
        }
    }
}
