import Evidence

/// Decides whether a drill went its whole way, and whether the section brought the lab back in time.
enum CourseCheck {
    static func objections(to record: CaseRecord) -> [Objection] {
        [
            lateness(in: record),
            omission(in: record).map { .unproven(.check, "the drill ended without \($0)") },
            idleness(in: record),
        ].compactMap(\.self)
    }

    /// Who brought the lab back, and with what loss.
    static func success(of verdict: Verdict, in record: CaseRecord) -> String {
        let who =
            record.section.isByHand
            ? "a person brought the lab back"
            : record.section.healsItself
                ? "the lab is healthy again, but it also recovers by itself"
                : "the section brought the lab back"
        guard verdict.hasNoStore != true else { return who }
        guard verdict.ledger.conceded == 0 else { return "\(who); \(allowedLoss(in: verdict.ledger))" }
        let stores = verdict.outageSeconds.keys.sorted().joined(separator: ", ")
        return "\(who), and nothing was lost" + (stores.isEmpty ? "" : " from \(stores)")
    }

    private static func allowedLoss(in ledger: Verdict.Ledger) -> String {
        let stores = ledger.recoveryPointSeconds.sorted { $0.key < $1.key }.map { store, seconds in
            "\(store) the last \(seconds.asTime)"
                + (ledger.concededSeconds[store].map { " of \($0.asTime)" } ?? "")
        }
        let limit = ledger.concededUntil == nil ? "the backups allow" : "the case allows"
        return
            "\(ledger.conceded) \(ledger.conceded == 1 ? "write is" : "writes are") lost, no more than \(limit): "
            + stores.joined(separator: ", ")
    }

    /// A recovery that is in time on emulated machines would be in time in prod too, and one that is late might still be.
    private static func lateness(in record: CaseRecord) -> Objection? {
        guard let recovery = record.draft.recoverySeconds, let budget = record.draft.budgetSeconds,
            recovery > budget
        else { return nil }
        let words: Explanation = "recovery took \(recovery.asTime), the budget is \(budget.asTime)"
        guard !record.host.isEmulating else {
            return .unproven(
                .budget,
                words + "on emulated machines, which are slower than prod's, that proves nothing",
                next: "use a host with KVM, or containers if the case needs no VMs"
            )
        }
        return .failed(
            .budget, words,
            after: .init(from: record.injected ?? 0, to: record.healthy ?? 0, lacking: recovery - budget))
    }

    /// The first phase that the drill's body has left out.
    private static func omission(in record: CaseRecord) -> String? {
        if record.confirmed == nil { return "confirming its fault" }
        if !record.section.isFollowed { return "following its section" }
        if record.healthy == nil { return "waiting until the lab was healthy" }
        if record.ledger.readings.isEmpty { return "checking its ledger" }
        return record.rules?.areEnforced == true && record.survey?.readings.isEmpty == true
            ? "a second survey" : nil
    }

    /// Says that it was not the section which brought the lab back; nil if it may have been, or need not be.
    private static func idleness(in record: CaseRecord) -> Objection? {
        let section = record.section
        guard !section.hasSucceededStep, !section.isByHand, !section.healsItself, record.draft.mutation == nil
        else {
            return nil
        }
        return .unproven(
            .section,
            "no step of the section \(record.draft.steps.isEmpty ? "ran" : "succeeded"), so the lab came back by itself",
            next: "`drillctl runbook check` shows what is run")
    }
}
