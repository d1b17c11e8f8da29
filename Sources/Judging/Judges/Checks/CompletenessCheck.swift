import Evidence

/// Objects if a phase could not complete its checks, or if a change had nothing to apply.
enum CompletenessCheck: Check {
    /// Returns the reasons why the case is incomplete, for example because a phase stopped early.
    ///
    /// A reason is left out if another check already reports it.
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        let record = judged.record
        let nothingApplied = ChangeCheck(judged)?.nothingApplied ?? []
        let objections = unreportedEnding(of: record) + unreportedDoubts(of: record) + nothingApplied
        return CheckResult(objections: objections, isEnforced: judged.isEnforced)
    }

    /// Returns the reason why the case stopped early, unless HealthCheck or BootCheck reports it.
    private static func unreportedEnding(of record: CaseRecord) -> [Objection] {
        guard let ending = record.ending else { return [] }
        let isReportedByHealthCheck = !ending.isOfLaterPhase
        let isReportedByBootCheck = ending.cause == .restart
        return isReportedByHealthCheck || isReportedByBootCheck ? [] : [ending]
    }

    /// Returns the objections of the form "this could not be checked" that no other check reports.
    private static func unreportedDoubts(of record: CaseRecord) -> [Objection] {
        if record.isDrill { return record.doubts }
        // This case is not a drill: it is an applied change, for example. `ListCheck` reports the doubts from the
        // early phases of such a case, so only the later phases are left.
        return record.doubts.filter(\.isOfLaterPhase)
    }
}
