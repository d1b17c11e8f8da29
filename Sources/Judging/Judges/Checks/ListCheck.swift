import Evidence
import Ledger

/// Judges an applied change or a fidelity gate.
///
/// Such a case has a list of named checks, and passes only if all of them succeed.
enum ListCheck {
    static let emulatedOutage =
        "on emulated machines, which are slower than prod's, a long outage proves nothing"

    /// Also adds the checks `outage` and `ledger` to the verdict's list.
    static func objections(to record: CaseRecord, filling verdict: inout Verdict) -> [Objection] {
        let readings = LedgerCheck.all(in: record)
        // The verdict shows the latest counts of writes. But only the first reading is judged here, because
        // `BootCheck` judges the reading after the reboot.
        readings.last?.fill(&verdict)
        let accounts = readings.first?.accounts ?? []
        // Judging outages and lost writes needs a reading of all stores. A case that stopped early may lack some.
        let hasReadStoresNormally = readings.first?.reading.occasion == .recovered
        if hasReadStoresNormally, let doubt = addStoreChecks(for: accounts, of: record, to: &verdict) {
            return [doubt]
        }
        let doubtsOfEarlyPhases = record.doubts.filter { !$0.isOfLaterPhase }
        // If the change could not be applied, or left the lab unhealthy, report that cause and not the checks that it
        // broke.
        if let failure = record.change?.failure, record.earlyEnding == nil {
            return [failure] + doubtsOfEarlyPhases
        }
        let checks = verdict.checks ?? []
        return objections(toChecks: checks, of: record, hasDamagedWrites: accounts.hasDamagedWrites)
            + doubtsOfEarlyPhases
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
    /// - Returns: An objection that makes the case unproven, if the writes or the outage cannot be judged; otherwise nil.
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
        let outage = outageCheck(for: gaps, allowed: record.allowedOutage)
        verdict.add(outage)
        verdict.add(ledgerCheck(for: accounts, acknowledged: verdict.ledger.acknowledged))
        return record.host.isEmulating ? doubtAboutEmulatedOutage(outage, accounts: accounts) : nil
    }

    private static func doubtAboutWrites(in accounts: [LedgerAccount], of record: CaseRecord) -> Objection? {
        let complaints = complaints(about: accounts)
        let areAllWritesFound = accounts.count == record.ledger.stores.count && complaints.isEmpty
        if areAllWritesFound || accounts.hasDamagedWrites { return nil }
        return .unproven(.check, "it is not known whether writes were lost: \(complaints)")
    }

    /// Emulated machines are slower than production, so a long outage proves nothing there.
    private static func doubtAboutEmulatedOutage(_ outage: Verdict.Check, accounts: [LedgerAccount])
        -> Objection?
    {
        let doAllStoresWorkAgain = accounts.allSatisfy { $0.outage != nil }
        let isOnlyTooSlow = !outage.holds && !accounts.hasDamagedWrites && doAllStoresWorkAgain
        guard isOnlyTooSlow else { return nil }
        return .unproven(.check, Explanation([emulatedOutage, "outage: \(outage.seen)"]))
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

    /// An empty list of gaps fails the check too.
    private static func outageCheck(for gaps: [Gap], allowed: Double) -> Verdict.Check {
        let longest = gaps.max { $0.seconds < $1.seconds }
        let store = longest?.store ?? "no store"
        let seconds = longest?.seconds ?? .infinity
        let seen =
            seconds.isFinite
            ? "\(store) acknowledged no write for \(seconds.asTime); \(allowed.asTime) is allowed"
            : "\(store) no longer accepts writes"
        return Verdict.Check(name: "outage", holds: seconds <= allowed, seen: seen)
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

    init(of account: LedgerAccount, in record: CaseRecord) {
        store = account.store
        wasInterrupted = account.outage != 0
        let acceptsWritesAgain = account.outage != nil
        let measuredSeconds = acceptsWritesAgain ? (account.longestGap ?? .infinity) : .infinity
        let extraPauseOfClient = record.ledger.pauses[account.store, default: 0]
        seconds = max(0, measuredSeconds - extraPauseOfClient)
    }
}
