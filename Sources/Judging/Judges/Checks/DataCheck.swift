import Basics
import Evidence
import Surveys

/// Decides whether the lab still has its data.
///
/// After a recovery, the lab must also have its old settings.
enum DataCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        guard let firstSurvey = judged.surveys.first else { return CheckResult() }
        addSurveys(of: judged, to: &verdict)
        let usedEntriesOfMayDiffer: [String] = judged.surveys.flatMap(\.comparison.usedDeclarations)
        let listedName = judged.isChange ? "data" : nil
        return CheckResult(
            name: listedName,
            objections: firstSurvey.objections + objectionsAfterJobs(in: judged),
            success: judged.summary?.success,
            usedDeclarations: usedEntriesOfMayDiffer)
    }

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

    /// Damage from the reboot is left out, because `BootCheck` reports it.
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
