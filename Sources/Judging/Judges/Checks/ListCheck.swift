import Evidence
import Ledger

/// Judges an applied change or a fidelity gate.
///
/// Such a case has a list of named checks, and passes only if all of them succeed.
enum ListCheck {
    /// Also adds the checks `outage` and `ledger` to the verdict's list.
    static func objections(to record: CaseRecord, filling verdict: inout Verdict) -> [Objection] {
        let readings = LedgerCheck.all(in: record)
        // The verdict shows the latest counts of writes. But only the first reading is judged here, because
        // `BootCheck` judges the reading after the reboot.
        readings.last?.fill(&verdict)
        let accounts = readings.first?.accounts ?? []
        // Judging outages and lost writes needs a reading of all stores. A case that stopped early may lack some.
        let hasReadStoresNormally = readings.first?.reading.occasion == .recovered
        let toStores = hasReadStoresNormally ? addStoreChecks(for: accounts, of: record, to: &verdict) : nil
        if let toStores, toStores.result == .unproven { return [toStores] }
        let doubtsOfEarlyPhases = record.doubts.filter { !$0.isOfLaterPhase }
        // If the change could not be applied, or left the lab unhealthy, report that cause and not the checks that it
        // broke.
        if let failure = record.change?.failure, record.earlyEnding == nil {
            return [failure] + doubtsOfEarlyPhases
        }
        // An outage that was only too long has its own objection, which is the same as for a page.
        let checks = (verdict.checks ?? []).filter { toStores == nil || $0.name != "outage" }
        return objections(toChecks: checks, of: record, hasDamagedWrites: accounts.hasDamagedWrites)
            + [toStores].compactMap(\.self) + doubtsOfEarlyPhases
    }

    static func success(of verdict: Verdict) -> String {
        verdict.checks?.count == 1 ? "its check holds" : "all \(verdict.checks?.count ?? 0) checks hold"
    }

    private static func objections(
        toChecks checks: [Verdict.Check], of record: CaseRecord, hasDamagedWrites: Bool
    )
        -> [Objection]
    {
        let problems = checks.filter { !$0.holds }.map(describeInOneLine)
        // A case can both stop early and have failed checks. Each problem gets an objection, but the verdict will show
        // only one of them. So both objections get the same text, which names both problems.
        let reasonForStop = record.earlyEnding?.explanation ?? Explanation([])
        let reason = reasonForStop + Explanation(problems)
        var objections: [Objection] = []
        if var ending = record.earlyEnding {
            ending.explanation = reason
            ending.cause = .check
            objections.append(ending)
        }
        if !problems.isEmpty {
            // A failure that carries a timed-out wait is excused later if the host was busy during that wait. Lost or
            // damaged writes must never be excused, so they get no wait.
            let timedOutWait = record.expiredCheck ?? record.earlyEnding?.wait
            objections.append(.failed(.check, reason, after: hasDamagedWrites ? nil : timedOutWait))
        }
        if checks.isEmpty { objections.append(.unproven(.check, "nothing was checked")) }
        return objections
    }

    private static func describeInOneLine(_ check: Verdict.Check) -> String {
        let firstLine = check.seen.prefix { !$0.isNewline }
        return "\(check.name): \(firstLine)"
    }

    /// Adds the checks `outage` and `ledger` to the verdict, if the lab has stores.
    ///
    /// - Returns: An objection if the writes cannot be judged, or if an outage was too long but has lost nothing.
    private static func addStoreChecks(
        for accounts: [LedgerAccount], of record: CaseRecord, to verdict: inout Verdict
    ) -> Objection? {
        if verdict.hasNoStore == true {
            verdict.change?.judgedOutageSeconds = [:]
            return nil
        }
        if let doubt = doubtAboutWrites(in: accounts, of: record) { return doubt }
        let gaps = accounts.map { Gap(of: $0, in: record) }
        recordOutages(gaps, allowed: record.allowedOutage, in: &verdict)
        // An empty list of gaps fails the check too.
        let worst = gaps.max { $0.excess < $1.excess }
        let seen = worst?.words ?? "no store accepts writes"
        verdict.add(Verdict.Check(name: "outage", holds: worst.map { $0.excess <= 0 } ?? false, seen: seen))
        verdict.add(ledgerCheck(for: accounts, acknowledged: verdict.ledger.acknowledged))
        guard let worst, worst.excess > 0, worst.seconds.isFinite, !accounts.hasDamagedWrites else {
            return nil
        }
        return worst.limit.objection(toOutageOf: worst.seconds, until: worst.end, words: "outage: \(seen)")
    }

    private static func doubtAboutWrites(in accounts: [LedgerAccount], of record: CaseRecord) -> Objection? {
        let complaints = complaints(about: accounts)
        let areAllWritesFound = accounts.count == record.ledger.stores.count && complaints.isEmpty
        if areAllWritesFound || accounts.hasDamagedWrites { return nil }
        return .unproven(.check, "it is not known whether writes were lost: \(complaints)")
    }

    private static func ledgerCheck(for accounts: [LedgerAccount], acknowledged: Int) -> Verdict.Check {
        let isDamaged = accounts.hasDamagedWrites
        let seen =
            isDamaged ? complaints(about: accounts) : "all \(acknowledged) acknowledged writes are there"
        return Verdict.Check(name: "ledger", holds: !isDamaged, seen: seen)
    }

    private static func complaints(about accounts: [LedgerAccount]) -> String {
        accounts.compactMap(\.complaint).joined(separator: "; ")
    }

    private static func recordOutages(_ gaps: [Gap], allowed: Double, in verdict: inout Verdict) {
        guard gaps.allSatisfy(\.seconds.isFinite) else { return }
        var secondsByStore: [String: Double] = [:]
        // Even a healthy store has short gaps between writes. So record a gap only if a write has failed, or if the
        // gap is too long.
        for gap in gaps where gap.wasInterrupted || gap.seconds > allowed {
            secondsByStore[gap.store] = gap.seconds
        }
        verdict.change?.judgedOutageSeconds = secondsByStore
    }
}

/// The longest time between two acknowledged writes to one store.
///
/// The longest gap is judged, and not the first one, because a change may break nothing until its last step.
private struct Gap {
    let store: String
    /// The length of the gap; infinite if the store no longer accepts writes.
    ///
    /// On slow machines, the client pauses longer between two writes. That extra pause is not included.
    let seconds: Double
    /// Whether the store's client has noticed an outage.
    let wasInterrupted: Bool
    /// When the store accepted writes again; nil if no write has failed.
    let end: Double?
    let limit: OutageLimit

    var excess: Double { seconds - limit.seconds }

    var words: String {
        seconds.isFinite
            ? "\(store) acknowledged no write for \(seconds.asTime); \(limit.words)"
            : "\(store) no longer accepts writes"
    }

    init(of account: LedgerAccount, in record: CaseRecord) {
        store = account.store
        wasInterrupted = account.outage != 0
        limit = OutageLimit(of: store, in: record)
        end = account.outage.flatMap { outage in outage > 0 ? record.injected.map { $0 + outage } : nil }
        let acceptsWritesAgain = account.outage != nil
        let measuredSeconds = acceptsWritesAgain ? (account.longestGap ?? .infinity) : .infinity
        let extraPauseOfClient = record.ledger.pauses[account.store, default: 0]
        seconds = max(0, measuredSeconds - extraPauseOfClient)
    }
}
