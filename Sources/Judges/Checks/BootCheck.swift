import Basics
import Evidence
import Surveys

/// Decides whether the lab is still healthy, and still has its data and its writes, after a reboot.
enum BootCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        let record = judged.record
        var objections = [failedBoot(in: record, filling: &verdict)].compactMap(\.self)
        let surveyObjections = judged.laterObjections.filter(judged.isDueToBoot)
        objections += surveyObjections.map { $0.afterBoot(in: record) }
        let ledgerObjections = LedgerCheck.all(in: record).compactMap(\.objection)
        objections += ledgerObjections.filter { $0.cause == .restart }
        var result = CheckResult(
            name: judged.isChange ? "reboot" : "restart after the recovery", objections: objections,
            isEnforced: judged.isEnforced)
        guard let machines = record.rebooted?.inWords else { return result }
        if judged.isChange {
            result.success = "the lab is healthy after a reboot of \(machines)"
            noteUnstartedServices(in: record, filling: &verdict)
        } else if !judged.hasDifferences {
            result.success = "all checks still pass after a reboot of \(machines)"
        }
        return result
    }

    /// Returns the objection to a failed reboot; nil if there is none.
    ///
    /// A change is not blamed if the lab fails in the same way without the change. A quiet run with a reboot shows that.
    private static func failedBoot(in record: CaseRecord, filling verdict: inout Verdict) -> Objection? {
        guard var failure = record.ending, failure.cause == .restart else { return nil }
        let failedQuietRun = record.survey?.plainRuns.first { $0.plan.restarts && $0.doubt != nil }
        // A quiet run that only lacked some services after its reboot does not excuse the change.
        guard let change = record.change, let failedQuietRun, failedQuietRun.churn.boot.late.isEmpty else {
            return failure
        }
        if let failedInBase = failedQuietRun.failedAtBoot, let failedNow = change.failedAtBoot {
            guard failedNow.isSubset(of: failedInBase) else { return failure }
            verdict.warn(
                "The lab does not survive a boot even without the change, so that was not checked. "
                    + "These fail then: \(failedInBase.sorted().inWords).")
            return nil
        }
        // Both reboots have failed, but it is not known whether the same probes and units failed in them.
        failure.result = .unproven
        failure.explanation =
            "the lab does not survive a boot even without the change: \(failedQuietRun.doubt ?? "")"
        return failure
    }

    /// Adds a note about the services that do not start after a reboot, even without the change.
    private static func noteUnstartedServices(in record: CaseRecord, filling verdict: inout Verdict) {
        let boots = (record.survey?.plainRuns ?? []).map(\.churn.boot)
        let unstarted = boots.flatMap { $0.neverStarted.sorted() + $0.late }
        guard !unstarted.isEmpty else { return }
        verdict.note("These are missing after a boot even without the change: \(unstarted.inWords).")
    }
}
