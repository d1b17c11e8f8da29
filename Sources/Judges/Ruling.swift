package import Evidence

/// The only place that chooses a result: failed, else unproven, else passed.
///
/// It reads nothing but a record: no lab, no cache and no clock.
package enum Ruling {
    /// The verdict on a drill's case, a fidelity gate or an applied change.
    package static func verdict(on record: CaseRecord) -> Verdict {
        var verdict = record.draft
        let found =
            record.isDrill
            ? objections(toDrill: record, filling: &verdict)
            : ChangeCheck(record)?.objections(filling: &verdict)
                ?? ListCheck.objections(to: record, filling: &verdict)
        let objections =
            record.cutOff.map { [$0] }
            ?? record.host.excusing(naming(found, in: &verdict, of: record), ofDrill: record.isDrill)
        if let gravest = objections.gravest {
            verdict.result = gravest.result
            verdict.cause = gravest.cause
            verdict.explain(gravest.explanation)
            verdict.survey?.factsInReason = gravest.listedFacts
            // A time would read as if the lab had been recovered.
            if found.gravest?.cause != .budget { verdict.recoverySeconds = nil }
        } else {
            let words =
                record.isDrill ? CourseCheck.success(of: verdict, in: record) : ListCheck.success(of: verdict)
            (verdict.result, verdict.reason) = (.passed, record.section.prefix(for: verdict.badNight) + words)
        }
        return verdict
    }

    /// What no later phase and no quiet run can put right, so that a drill need not go on.
    package static func finalObjection(to record: CaseRecord) -> Objection? {
        guard record.isDrill else { return nil }
        var unused = record.draft
        return
            (LedgerCheck.objections(to: record, filling: &unused)
            + CrashCheck.objections(to: record, filling: &unused)).gravest
    }

    /// Whether an applied change fails whatever its data, its jobs and a reboot would show.
    package static func hasFailedEarly(_ record: CaseRecord) -> Bool {
        var verdict = record.draft
        _ = ListCheck.objections(to: record, filling: &verdict)
        return verdict.checks?.allSatisfy(\.holds) == false
    }

    /// The objections of all checks, the most telling first.
    private static func objections(toDrill record: CaseRecord, filling verdict: inout Verdict) -> [Objection]
    {
        let ledger = LedgerCheck.objections(to: record, filling: &verdict)
        let crashes = CrashCheck.objections(to: record, filling: &verdict)
        let survey = SurveyCheck.objections(to: record, filling: &verdict)
        let (different, unseen) = (
            survey.filter { $0.cause != .notSeen }, survey.filter { $0.cause == .notSeen }
        )
        func shown(_ objections: [Objection]) -> [Objection] {
            record.mayQuoteBackup ? objections.map(\.withheld) : objections
        }
        let endings = shown(different + [record.ending].compactMap(\.self) + ledger + crashes)
        // A case goes on while a quiet run may explain its differences, and so it can fail a second time.
        if let first = endings.gravest, first.cause == .survey,
            let second = endings.first(where: { $0.result == .failed && $0.cause != .survey })
        {
            verdict.note("Also, \(second.reason).")
        }
        enterBoot(of: record, with: endings, in: &verdict)
        return endings + CourseCheck.objections(to: record) + shown(record.doubts + unseen)
    }

    private static func enterBoot(
        of record: CaseRecord, with objections: [Objection], in verdict: inout Verdict
    ) {
        let name = "restart after the recovery"
        if let failure = objections.first(where: { $0.cause == .restart && $0.result == .failed }) {
            verdict.add(.init(name: name, holds: false, seen: failure.reason))
        } else if objections.isEmpty, let machines = record.rebooted?.joined(separator: ", ") {
            verdict.add(
                .init(name: name, holds: true, seen: "all checks still pass after a reboot of \(machines)"))
        }
    }

    /// Begins each reason with what was different that night.
    private static func naming(_ objections: [Objection], in verdict: inout Verdict, of record: CaseRecord)
        -> [Objection]
    {
        let breaks = record.section.breaks
        if !objections.isEmpty, breaks.count == 1 { verdict.badNight?.afterStep = breaks[0] }
        return objections.map { $0.led(by: record.section.prefix(for: verdict.badNight)) }
    }
}

extension CaseRecord.Section {
    /// Such as `started over after step 2 (line 14): `; empty for a plain case.
    fileprivate func prefix(for night: Verdict.BadNight?) -> String {
        guard let night else { return "" }
        return night.variant + (night.afterStep.map { " after step \($0) (line \(lines[$0 - 1]))" } ?? "")
            + ": "
    }
}
