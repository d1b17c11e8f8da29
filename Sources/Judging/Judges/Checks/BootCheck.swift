import Basics
import Evidence
import Surveys

/// Decides whether the lab is still healthy, and still has its data and its writes, after a reboot.
enum BootCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        var result = CheckResult(
            name: judged.record.change?.plan.nameOfLastCheck ?? "restart after the recovery",
            objections: objections(to: judged, filling: &verdict))
        if let change = judged.record.change {
            result.success = change.renewed.map { "the lab is healthy after a restart of \($0.inWords)" }
            if let note = change.plan.note(onJobsOf: change.savedBefore) { verdict.note(note) }
        }
        guard let rebootedMachines = judged.record.rebooted?.inWords else { return result }
        if judged.isChange {
            result.success = "the lab is healthy after a reboot of \(rebootedMachines)"
            noteUnstartedServices(in: judged.record, filling: &verdict)
        } else if !judged.hasDifferences {
            result.success = "all checks still pass after a reboot of \(rebootedMachines)"
        }
        return result
    }

    private static func objections(to judged: JudgedCase, filling verdict: inout Verdict) -> [Objection] {
        let record = judged.record
        let toReboot = [failedBoot(in: record, filling: &verdict)].compactMap(\.self)
        let toData = judged.laterObjections.filter(judged.isDueToBoot).map { $0.afterBoot(in: record) }
        let toWrites = LedgerCheck.all(in: record).compactMap(\.objection).filter { $0.cause == .restart }
        return toReboot + toData + toWrites
    }

    /// A change is not blamed if the same probes and systemd units also fail after a reboot without the change.
    private static func failedBoot(in record: CaseRecord, filling verdict: inout Verdict) -> Objection? {
        guard let failure = record.ending, failure.cause == .restart else { return nil }
        guard let change = record.change, let runWithoutChange = quietRunWithFailedBoot(in: record) else {
            return failure
        }
        guard let failedWithoutChange = runWithoutChange.failedAtBoot,
            let failedWithChange = change.failedAtBoot
        else {
            // Without knowing what failed each time, we cannot tell whether the change has broken anything more.
            return unproven(failure, becauseOf: runWithoutChange)
        }
        let hasChangeBrokenMore = !failedWithChange.isSubset(of: failedWithoutChange)
        if hasChangeBrokenMore { return failure }
        verdict.warn(
            "The lab does not survive a boot even without the change, so that was not checked. "
                + "These fail then: \(failedWithoutChange.sorted().inWords).")
        return nil
    }

    private static func quietRunWithFailedBoot(in record: CaseRecord) -> QuietRun? {
        let quietRuns = record.survey?.plainRuns ?? []
        let failedRun = quietRuns.first { run in
            let hasFailed = run.doubt != nil
            return run.plan.restarts && hasFailed
        }
        guard let failedRun else { return nil }
        // If some services were still starting when the run failed, the lab may only have been slow.
        let servicesStillStarting = failedRun.churn.boot.late
        return servicesStillStarting.isEmpty ? failedRun : nil
    }

    private static func unproven(_ failure: Objection, becauseOf quietRun: QuietRun) -> Objection {
        var doubt = failure
        doubt.result = .unproven
        doubt.explanation = "the lab does not survive a boot even without the change: \(quietRun.doubt ?? "")"
        return doubt
    }

    private static func noteUnstartedServices(in record: CaseRecord, filling verdict: inout Verdict) {
        let boots = (record.survey?.plainRuns ?? []).map(\.churn.boot)
        let unstarted = boots.flatMap { $0.neverStarted.sorted() + $0.late }
        guard !unstarted.isEmpty else { return }
        verdict.note("These are missing after a boot even without the change: \(unstarted.inWords).")
    }
}
