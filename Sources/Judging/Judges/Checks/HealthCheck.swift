import Evidence

/// Decides whether the lab has become healthy, has stayed healthy, and has kept the clients' writes.
enum HealthCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        CheckResult(objections: objections(to: judged.record, filling: &verdict))
    }

    private static func objections(to record: CaseRecord, filling verdict: inout Verdict) -> [Objection] {
        guard record.isDrill else { return ListCheck.objections(to: record, filling: &verdict) }
        var objections: [Objection] = []
        if let ending = record.earlyEnding { objections.append(ending) }
        objections += LedgerCheck.objections(to: record, filling: &verdict)
        objections += CrashCheck.objections(to: record, filling: &verdict)
        // BootCheck reports the problems that appear only after the reboot.
        return objections.filter { $0.cause != .restart }
    }
}

extension CaseRecord {
    /// The reason why the case stopped during or before the ledger check; nil if it stopped later or never.
    var earlyEnding: Objection? { ending?.isOfLaterPhase == true ? nil : ending }
}
