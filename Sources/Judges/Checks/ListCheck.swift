import Evidence
import Ledger

/// Judges a fidelity gate or an applied change: it has a list of checks, and all of them must hold.
enum ListCheck {
    static let emulatedOutage =
        "on emulated machines, which are slower than prod's, a long outage proves nothing"

    static func objections(to record: CaseRecord, filling verdict: inout Verdict) -> [Objection] {
        let readings = LedgerCheck.all(in: record)
        readings.last?.fill(&verdict)
        let ledger = readings.first
        let accounts = ledger?.accounts ?? []
        let isHarmed = accounts.contains { $0.judgement.isSound == false }
        var ending = record.earlyEnding
        if ledger?.reading.occasion == .recovered, verdict.hasNoStore == true {
            verdict.change?.judgedOutageSeconds = [:]
        }
        if ledger?.reading.occasion == .recovered, verdict.hasNoStore != true {
            let complaints = accounts.compactMap(\.complaint).joined(separator: "; ")
            guard isHarmed || (accounts.count == record.ledger.stores.count && complaints.isEmpty) else {
                return [.unproven(.check, "it is not known whether writes were lost: \(complaints)")]
            }
            let gaps = longestGaps(in: accounts, of: record)
            let outage = outage(among: gaps, of: record)
            if gaps.allSatisfy(\.seconds.isFinite) {
                let interrupted = zip(accounts, gaps).filter { account, gap in
                    account.outage != 0 || gap.seconds > record.allowedOutage
                }
                verdict.change?.judgedOutageSeconds = Dictionary(uniqueKeysWithValues: interrupted.map(\.1))
            }
            let count = verdict.ledger.acknowledged
            verdict.add(outage)
            verdict.add(
                .init(
                    name: "ledger", holds: !isHarmed,
                    seen: isHarmed ? complaints : "all \(count) acknowledged writes are there"))
            if record.host.isEmulating, !outage.holds, !isHarmed, accounts.allSatisfy({ $0.outage != nil }) {
                return [.unproven(.check, Explanation([emulatedOutage, "outage: \(outage.seen)"]))]
            }
        }
        let doubts = record.doubts.filter { !$0.isOfLaterPhase }
        if let failure = record.change?.failure, ending == nil { return [failure] + doubts }
        let checks = verdict.checks ?? []
        let problems = checks.filter { !$0.holds }.map { "\($0.name): \($0.seen.prefix { !$0.isNewline })" }
        let reason = (ending?.explanation ?? Explanation([])) + Explanation(problems)
        ending?.explanation = reason
        ending?.cause = .check
        return [
            ending,
            problems.isEmpty
                ? nil : .failed(.check, reason, after: isHarmed ? nil : record.expiredCheck ?? ending?.wait),
            checks.isEmpty ? .unproven(.check, "nothing was checked") : nil,
        ].compactMap(\.self) + doubts
    }

    static func success(of verdict: Verdict) -> String {
        verdict.checks?.count == 1 ? "its check holds" : "all \(verdict.checks?.count ?? 0) checks hold"
    }

    private typealias Gap = (store: String, seconds: Double)

    /// Each store's longest time between two acknowledgements, because a change may break nothing until its last step.
    private static func longestGaps(in accounts: [LedgerAccount], of record: CaseRecord) -> [Gap] {
        accounts.map { account in
            let gap = account.outage == nil ? .infinity : account.longestGap ?? .infinity
            return (account.store, max(0, gap - record.ledger.pauses[account.store, default: 0]))
        }
    }

    private static func outage(among gaps: [Gap], of record: CaseRecord) -> Verdict.Check {
        let longest = gaps.max { $0.seconds < $1.seconds } ?? (store: "no store", seconds: .infinity)
        return .init(
            name: "outage", holds: longest.seconds <= record.allowedOutage,
            seen: longest.seconds.isFinite
                ? "\(longest.store) acknowledged no write for \(longest.seconds.asTime); \(record.allowedOutage.asTime) is allowed"
                : "\(longest.store) no longer accepts writes")
    }
}
