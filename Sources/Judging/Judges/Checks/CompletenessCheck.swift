import Evidence

/// Objects if a phase could not complete its checks, or if a change had nothing to apply.
enum CompletenessCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        let record = judged.record
        let nothingApplied = ChangeCheck(judged)?.nothingApplied ?? []
        let objections = unreportedEnding(of: record) + unreportedDoubts(of: record) + nothingApplied
        return CheckResult(objections: objections)
    }

    private static func unreportedEnding(of record: CaseRecord) -> [Objection] {
        guard let ending = record.ending else { return [] }
        let isReportedByHealthCheck = !ending.isOfLaterPhase
        let isReportedByBootCheck = ending.cause == .restart
        return isReportedByHealthCheck || isReportedByBootCheck ? [] : [ending]
    }

    private static func unreportedDoubts(of record: CaseRecord) -> [Objection] {
        if record.isDrill { return record.doubts }
        // `ListCheck` reports the doubts from the early phases of any other case.
        return record.doubts.filter(\.isOfLaterPhase)
    }
}
