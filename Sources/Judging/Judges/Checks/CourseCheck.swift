import Evidence

/// Checks that a drill ran all of its phases, and that the section recovered the lab in time.
enum CourseCheck {
    static func objections(to record: CaseRecord) -> [Objection] {
        [
            objectionToLateRecovery(in: record),
            omittedPhase(in: record).map { .unproven(.check, "the drill ended without \($0)") },
            objectionToIdleSection(in: record),
        ].compactMap(\.self)
    }

    static func success(of verdict: Verdict, in record: CaseRecord) -> String {
        let who =
            if record.section.isByHand {
                "a person brought the lab back"
            } else if record.section.healsItself {
                "the lab is healthy again, but it also recovers by itself"
            } else {
                "the section brought the lab back"
            }
        guard verdict.hasNoStore != true else { return who }
        let hasAllowedLoss = verdict.ledger.conceded != 0
        if hasAllowedLoss { return "\(who); \(allowedLoss(in: verdict.ledger))" }
        let stores = verdict.outageSeconds.keys.sorted().joined(separator: ", ")
        return "\(who), and nothing was lost" + (stores.isEmpty ? "" : " from \(stores)")
    }

    /// Returns a text such as `18 writes are lost, no more than the backups allow: rows the last 4.0 s of 45.0 s`.
    private static func allowedLoss(in ledger: Verdict.Ledger) -> String {
        let lostSecondsByStore = ledger.recoveryPointSeconds.sorted { $0.key < $1.key }
        let losses = lostSecondsByStore.map { store, lostSeconds in
            let loss = "\(store) the last \(lostSeconds.asTime)"
            guard let allowedSeconds = ledger.concededSeconds[store] else { return loss }
            return "\(loss) of \(allowedSeconds.asTime)"
        }
        let isLimitSetByCase = ledger.concededUntil != nil
        let limit = isLimitSetByCase ? "the case allows" : "the backups allow"
        let lostCount = ledger.conceded
        let writesAre = lostCount == 1 ? "write is" : "writes are"
        return "\(lostCount) \(writesAre) lost, no more than \(limit): " + losses.joined(separator: ", ")
    }

    /// Emulated machines are slower than production, so on them a late recovery only makes the case unproven.
    private static func objectionToLateRecovery(in record: CaseRecord) -> Objection? {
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
        let wait = Objection.Wait(
            from: record.injected ?? 0, to: record.healthy ?? 0, lacking: recovery - budget)
        return .failed(.budget, words, after: wait)
    }

    private static func omittedPhase(in record: CaseRecord) -> String? {
        if record.confirmed == nil { return "confirming its fault" }
        if !record.section.isFollowed { return "following its section" }
        if record.healthy == nil { return "waiting until the lab was healthy" }
        if record.ledger.readings.isEmpty { return "checking its ledger" }
        let lacksSurvey = record.survey?.readings.isEmpty == true
        return lacksSurvey ? "a second survey" : nil
    }

    /// If no step of the section succeeded, the lab has recovered without the runbook's help.
    private static func objectionToIdleSection(in record: CaseRecord) -> Objection? {
        let section = record.section
        // A control may alter the section on purpose, for example by emptying it.
        let isAlteredOnPurpose = record.draft.mutation != nil
        let needsNoStep = section.isByHand || section.healsItself || isAlteredOnPurpose
        if section.hasSucceededStep || needsNoStep { return nil }
        return .unproven(
            .section,
            "no step of the section \(record.draft.steps.isEmpty ? "ran" : "succeeded"), so the lab came back by itself",
            next: "`drillctl runbook check` shows what is run")
    }
}
