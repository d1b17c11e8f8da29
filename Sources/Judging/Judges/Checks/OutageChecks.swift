import Basics
import Evidence
import Findings
import Ledger

/// The longest period in which a change has kept one store, page or port down.
private struct Outage: CaseFinding {
    let subject: String
    let isOfStore: Bool
    /// Infinite if a store no longer accepts writes.
    let seconds: Double
    /// When it has ended, if that is known.
    let end: Double?
    let limit: OutageLimit
    var isFinal = false
    /// For an outage without an end, the wait that has timed out meanwhile.
    var expiredWait: Objection.Wait?

    var excess: Double { seconds - limit.seconds }
    var aspect: Verdict.Cause { seconds.isFinite ? .outage : .check }
    var isHarmless: Bool { excess <= 0 }
    /// Emulated machines are slower than production.
    var isCertain: Bool { !limit.isEmulating || !seconds.isFinite }

    var wait: Objection.Wait? {
        seconds.isFinite ? end.map { .init(from: $0 - seconds, to: $0, lacking: excess) } : expiredWait
    }

    var sentence: String {
        guard seconds.isFinite else { return "\(subject) no longer accepts writes" }
        return
            "\(subject) \(isOfStore ? "acknowledged no write" : "was down") for \(seconds.asTime); \(limit.words)"
    }

    var words: Explanation { Explanation(isCertain ? [sentence] : [OutageLimit.emulated, sentence]) }

    static func wording(of outages: [Self], in judged: JudgedCase) -> Wording {
        var wording = Wording(explanation: outages[0].words)
        guard outages[0].isCertain, outages[0].seconds.isFinite else { return wording }
        wording.suggestion = Suggestion(
            remedy: "Make the change faster.", condition: "Only if production can be down for so long,",
            entries: [DeclaredOutage.entry(allowing: outages[0].seconds)])
        return wording
    }
}

/// Checks for how long a change has kept a store from acknowledging writes.
///
/// The longest gap is judged, and not the first one, because a change may break nothing until its last step.
struct StoreOutageCheck: Check {
    static let listedName = "outage"

    private let record: CaseRecord
    private let accounts: [LedgerAccount]

    init?(_ judged: JudgedCase) {
        record = judged.record
        // Without a complete reading of all stores, their gaps are not known.
        guard !record.isDrill, let first = judged.ledgers.first, first.reading.occasion == .recovered,
            first.finding?.isCertain != false
        else { return nil }
        accounts = first.accounts
    }

    let name: String? = listedName
    var findings: [any CaseFinding] { worst.map { [$0] } ?? [] }
    var success: String? { worst?.sentence }

    func report(in verdict: inout Verdict) {
        guard let judgedSeconds else { return }
        verdict.change?.judgedOutageSeconds = judgedSeconds
    }

    private var worst: Outage? {
        var worst = accounts.map(outage).max { $0.excess < $1.excess }
        // A plain restart is tried last. If it excuses an outage, all other checks must have run.
        let isRestartToCome =
            record.change?.plainRestartSeconds == nil && record.restartMayExcuse(outages: judgedSeconds)
        worst?.isFinal = !isRestartToCome
        return worst
    }

    /// Nil if a store no longer accepts writes.
    private var judgedSeconds: [String: Double]? {
        var seconds: [String: Double] = [:]
        for account in accounts {
            let length = outage(of: account).seconds
            guard length.isFinite else { return nil }
            // Even a healthy store has short gaps between writes.
            if account.outage != 0 || length > record.allowedOutage { seconds[account.store] = length }
        }
        return seconds
    }

    private func outage(of account: LedgerAccount) -> Outage {
        let gap = account.outage == nil ? .infinity : account.longestGap ?? .infinity
        let extraPauseOfClient = record.ledger.pauses[account.store, default: 0]
        return Outage(
            subject: account.store, isOfStore: true, seconds: max(0, gap - extraPauseOfClient),
            end: account.outage.flatMap { outage in outage > 0 ? record.injected.map { $0 + outage } : nil },
            limit: OutageLimit(of: account.store, in: record),
            expiredWait: record.expiredCheck ?? record.earlyEnding?.wait)
    }
}

/// Checks for how long a change has kept a page or a port down.
///
/// The ledger does not show such an outage, because its clients may write directly to the database.
struct PageOutageCheck: Check {
    private let record: CaseRecord
    private let outages: [Outage]

    init?(_ judged: JudgedCase) {
        let record = judged.record
        guard let change = record.change, record.holds else { return nil }
        self.record = record
        outages = (change.outages ?? [:]).sorted { $0.key < $1.key }.map { probe, span in
            Outage(
                subject: probe, isOfStore: false, seconds: span.upperBound - span.lowerBound,
                end: span.upperBound,
                limit: OutageLimit(of: probe, in: record))
        }
    }

    let name: String? = "pages and ports"
    var findings: [any CaseFinding] { worst.map { [$0] } ?? [] }
    var success: String? { worst?.sentence }
    var usedEntries: [String] { record.declaredOutage.map { [$0.entry] } ?? [] }

    /// The outage that comes closest to its limit, or exceeds it most.
    private var worst: Outage? { outages.min { $0.excess > $1.excess } }

    func report(in verdict: inout Verdict) {
        if let userLimit = record.declaredOutage {
            verdict.change?.insert(.init(.declared, "outage", "may last for \(userLimit.seconds.asTime)"))
        }
        // Without a store, only these entries show that an outage would have been seen.
        for probe in record.change?.clientProbes ?? [] where verdict.hasNoStore == true {
            verdict.change?.judgedOutageSeconds?[probe] = 0
        }
        for outage in outages { verdict.change?.judgedOutageSeconds?[outage.subject] = outage.seconds }
    }
}
