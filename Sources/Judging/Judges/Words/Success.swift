import Evidence

/// The reason of a verdict that passes.
enum Success {
    static func words(for verdict: Verdict, in record: CaseRecord) -> String {
        let open = NotShown.claims(in: record)
        return shown(by: verdict, in: record)
            + (open.isEmpty ? "" : "; it is not shown \(open.joined(separator: ", or "))")
    }

    private static func shown(by verdict: Verdict, in record: CaseRecord) -> String {
        guard record.isDrill else {
            return verdict.checks?.count == 1
                ? "its check holds" : "all \(verdict.checks?.count ?? 0) checks hold"
        }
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
}
