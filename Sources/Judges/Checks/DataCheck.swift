import Basics
import Evidence
import Surveys

/// Decides whether the lab still has its data.
///
/// After a recovery, the lab must also have its old settings.
enum DataCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        guard let firstSurvey = judged.surveys.first else { return CheckResult() }
        if judged.isChange {
            verdict.survey = judged.surveys.last?.summary
        } else {
            for (index, survey) in judged.surveys.enumerated() {
                survey.fill(&verdict, isFirstReading: index == 0)
            }
        }
        guard judged.record.rules?.areEnforced == true else { return CheckResult() }
        return CheckResult(
            name: judged.isChange ? "data" : nil,
            objections: firstSurvey.objections + objectionsAfterJobs(in: judged),
            success: judged.summary?.success,
            usedDeclarations: judged.surveys.flatMap(\.all.usedDeclarations), isEnforced: judged.isEnforced)
    }

    /// Returns the objections from the survey after the scheduled jobs, except those for which the reboot is blamed.
    ///
    /// The reason of each failure then names the jobs, as in `after the job cleanup, …`.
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
