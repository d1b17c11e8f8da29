import Evidence
import Ledger

/// Judges an applied change or a fidelity gate (a test that the lab is still like production).
///
/// Such a case has a list of named checks, and passes only if all of them succeed.
enum ListCheck {
    static let emulatedOutage =
        "on emulated machines, which are slower than prod's, a long outage proves nothing"

    static func objections(to record: CaseRecord, filling verdict: inout Verdict) -> [Objection] {
        let readings = LedgerCheck.all(in: record)
        readings.last?.fill(&verdict)
        let accounts = readings.first?.accounts ?? []
        if readings.first?.reading.occasion == .recovered {
            // A lab without stores has no writes to check, and no store can have had an outage.
            if verdict.hasNoStore == true {
                verdict.change?.judgedOutageSeconds = [:]
            } else if let doubt = addStoreChecks(for: accounts, of: record, to: &verdict) {
                return [doubt]
            }
        }
        let doubts = record.doubts.filter { !$0.isOfLaterPhase }
        // A change that could not be applied, or left the lab unhealthy, is reported in place of the failed checks.
        if let failure = record.change?.failure, record.earlyEnding == nil { return [failure] + doubts }
        let checks = verdict.checks ?? []
        return objections(toChecks: checks, of: record, hasDamagedWrites: accounts.hasDamagedWrites) + doubts
    }

    static func success(of verdict: Verdict) -> String {
        verdict.checks?.count == 1 ? "its check holds" : "all \(verdict.checks?.count ?? 0) checks hold"
    }

    /// Returns an objection for each of these: the case stopped early, some checks failed, or nothing was checked.
    private static func objections(
        toChecks checks: [Verdict.Check], of record: CaseRecord, hasDamagedWrites: Bool
    )
        -> [Objection]
    {
        let problems = checks.filter { !$0.holds }.map { check in
            let firstLine = check.seen.prefix { !$0.isNewline }
            return "\(check.name): \(firstLine)"
        }
        let reason = (record.earlyEnding?.explanation ?? Explanation([])) + Explanation(problems)
        var objections: [Objection] = []
        if var ending = record.earlyEnding {
            ending.explanation = reason
            ending.cause = .check
            objections.append(ending)
        }
        if !problems.isEmpty {
            // A busy host can explain a timeout, but not a lost or damaged write.
            let timedOutWait = record.expiredCheck ?? record.earlyEnding?.wait
            objections.append(.failed(.check, reason, after: hasDamagedWrites ? nil : timedOutWait))
        }
        if checks.isEmpty { objections.append(.unproven(.check, "nothing was checked")) }
        return objections
    }

    /// Adds the checks `outage` and `ledger` to the verdict.
    ///
    /// - Returns: An objection that makes the case unproven, if the writes or the outage cannot be judged.
    private static func addStoreChecks(
        for accounts: [LedgerAccount], of record: CaseRecord, to verdict: inout Verdict
    ) -> Objection? {
        let isDamaged = accounts.hasDamagedWrites
        let complaints = accounts.compactMap(\.complaint).joined(separator: "; ")
        let areAllWritesFound = accounts.count == record.ledger.stores.count && complaints.isEmpty
        guard isDamaged || areAllWritesFound else {
            return .unproven(.check, "it is not known whether writes were lost: \(complaints)")
        }
        let gaps = accounts.map { Gap(of: $0, in: record) }
        recordOutages(gaps, allowed: record.allowedOutage, in: &verdict)
        let outage = outageCheck(for: gaps, allowed: record.allowedOutage)
        verdict.add(outage)
        let success = "all \(verdict.ledger.acknowledged) acknowledged writes are there"
        verdict.add(Verdict.Check(name: "ledger", holds: !isDamaged, seen: isDamaged ? complaints : success))

        let areAllStoresBack = accounts.allSatisfy { $0.outage != nil }
        let isOnlyTooSlow = !outage.holds && !isDamaged && areAllStoresBack
        // Emulated machines are slower than production, so on them a long outage alone does not fail the case.
        guard record.host.isEmulating, isOnlyTooSlow else { return nil }
        return .unproven(.check, Explanation([emulatedOutage, "outage: \(outage.seen)"]))
    }

    /// Records the outage of each store that was interrupted, or that acknowledged no write for longer than allowed.
    ///
    /// Nothing is recorded if any store no longer accepts writes.
    private static func recordOutages(_ gaps: [Gap], allowed: Double, in verdict: inout Verdict) {
        guard gaps.allSatisfy(\.seconds.isFinite) else { return }
        var secondsByStore: [String: Double] = [:]
        for gap in gaps where gap.wasInterrupted || gap.seconds > allowed {
            secondsByStore[gap.store] = gap.seconds
        }
        verdict.change?.judgedOutageSeconds = secondsByStore
    }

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
        let gap = acceptsWritesAgain ? (account.longestGap ?? .infinity) : .infinity
        seconds = max(0, gap - record.ledger.pauses[account.store, default: 0])
    }
}
