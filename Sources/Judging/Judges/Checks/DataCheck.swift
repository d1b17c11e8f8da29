import Basics
import DrillManifest
import Evidence
import Surveys

/// Decides whether the lab still has its data.
///
/// After a recovery, the lab must also have its old settings.
enum DataCheck: Check {
    /// Adds the surveys to the verdict, and returns the objections to their differences.
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        guard let firstSurvey = judged.surveys.first else { return CheckResult() }
        addSurveys(of: judged, to: &verdict)
        // A manifest chooses the version of its rules with `schema`. Before version 3, differences are only warnings.
        guard judged.record.rules?.schema.judgesBySurvey == true else { return CheckResult() }
        let usedEntriesOfMayDiffer: [String] = judged.surveys.flatMap(\.all.usedDeclarations)
        // Only the verdict on a change shows this check in its list of checks.
        let listedName = judged.isChange ? "data" : nil
        return CheckResult(
            name: listedName,
            objections: firstSurvey.objections + objectionsAfterJobs(in: judged),
            success: judged.summary?.success,
            usedDeclarations: usedEntriesOfMayDiffer, isEnforced: judged.isEnforced)
    }

    /// Writes the results of the surveys into the verdict.
    private static func addSurveys(of judged: JudgedCase, to verdict: inout Verdict) {
        if judged.isChange {
            // ChangeCheck adds the notes and warnings of a change.
            verdict.survey = judged.surveys.last?.summary
            return
        }
        for (index, survey) in judged.surveys.enumerated() {
            survey.fill(&verdict, isFirstReading: index == 0)
        }
    }

    /// Returns the objections from the survey after the scheduled jobs.
    ///
    /// Each failure names the jobs, as in `after the job cleanup, …`. Damage from the reboot is left out.
    private static func objectionsAfterJobs(in judged: JudgedCase) -> [Objection] {
        let jobs = judged.destructiveJobs
        let noun = jobs.count == 1 ? "job" : "jobs"
        let blamed = jobs.isEmpty ? "scheduled jobs" : "\(noun) \(jobs.inWords)"
        let objections = judged.laterObjections.filter { !judged.isDueToBoot($0) }
        return objections.map { objection in
            objection.result == .failed ? objection.led(by: "after the \(blamed), ") : objection
        }
    }
}
