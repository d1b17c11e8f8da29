import Evidence

/// Decides whether the lab has become healthy, has stayed so, and has kept the clients' writes.
enum HealthCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        CheckResult(objections: objections(to: judged.record, filling: &verdict))
    }

    private static func objections(to record: CaseRecord, filling verdict: inout Verdict) -> [Objection] {
        guard record.isDrill else { return ListCheck.objections(to: record, filling: &verdict) }
        let ledger = LedgerCheck.objections(to: record, filling: &verdict)
        let crashes = CrashCheck.objections(to: record, filling: &verdict)
        let ending = [record.earlyEnding].compactMap(\.self)
        return (ending + ledger + crashes).filter { $0.cause != .restart }
    }
}

extension CaseRecord {
    /// The reason why the case stopped early; nil if it stopped in a later phase, whose own check reports that.
    var earlyEnding: Objection? { ending?.isOfLaterPhase == true ? nil : ending }
}
