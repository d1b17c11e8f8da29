import Evidence

/// Objects if a phase could not complete its checks, or if a change had nothing to apply.
enum CompletenessCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        let record = judged.record
        // HealthCheck reports an ending in an early phase, and BootCheck reports an ending in the reboot.
        var ending: [Objection] = []
        if let reason = record.ending, reason.isOfLaterPhase, reason.cause != .restart { ending = [reason] }
        let doubts = record.doubts.filter { record.isDrill || $0.isOfLaterPhase }
        let nothingApplied = ChangeCheck(judged)?.nothingApplied ?? []
        return CheckResult(objections: ending + doubts + nothingApplied, isEnforced: judged.isEnforced)
    }
}
