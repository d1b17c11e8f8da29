import Evidence

/// Objects if a phase could not complete its checks, or if a change had nothing to apply.
enum CompletenessCheck: Check {
    /// Objects to everything that has left the case incomplete, unless another check reports it.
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
    ///
    /// For a drill, these are all of them. For any other case, ListCheck already reports those from the phases up to
    /// the ledger check.
    private static func unreportedDoubts(of record: CaseRecord) -> [Objection] {
        record.isDrill ? record.doubts : record.doubts.filter(\.isOfLaterPhase)
    }
}
