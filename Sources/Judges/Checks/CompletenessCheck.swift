import Evidence

/// Objects if a phase could not complete its checks, or if a change had nothing to apply.
enum CompletenessCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        let record = judged.record
        // If the case stopped in an early phase, HealthCheck reports that. If it stopped in the reboot, BootCheck does.
        var ending: [Objection] = []
        if let reason = record.ending, reason.isOfLaterPhase, reason.cause != .restart { ending = [reason] }
        // For a case that is not a drill, ListCheck reports the doubts of the early phases.
        let doubts = record.doubts.filter { record.isDrill || $0.isOfLaterPhase }
        let nothingApplied = ChangeCheck(judged)?.nothingApplied ?? []
        return CheckResult(objections: ending + doubts + nothingApplied, isEnforced: judged.isEnforced)
    }
}
