import Evidence

/// Objects if a phase could not complete its checks, or if a change had nothing to apply.
enum CompletenessCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        let record = judged.record
        let ending = [record.ending].compactMap(\.self).filter { $0.isOfLaterPhase && $0.cause != .restart }
        let doubts = record.doubts.filter { record.isDrill || $0.isOfLaterPhase }
        let nothingApplied = ChangeCheck(judged)?.nothingApplied ?? []
        return CheckResult(objections: ending + doubts + nothingApplied, isEnforced: judged.isEnforced)
    }
}
