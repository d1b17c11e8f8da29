import Basics
import Evidence
import Findings
import Ledger

/// Checks that the stores still have the clients' writes.
///
/// `BootCheck` does that again after the reboot.
struct WritesCheck: Check {
    private let record: CaseRecord
    private let ledgers: [LedgerComparison]

    init?(_ judged: JudgedCase) {
        record = judged.record
        ledgers = judged.ledgers
    }

    var name: String? { record.isDrill ? nil : "ledger" }

    var findings: [any CaseFinding] {
        ledgers.filter { $0.reading.occasion != .booted }.compactMap(\.finding)
    }

    var success: String? {
        guard ledgers.first?.reading.occasion == .recovered, record.draft.hasNoStore != true else {
            return nil
        }
        return ledgers.last.map { "all \($0.acknowledged) acknowledged writes are there" }
    }

    func report(in verdict: inout Verdict) {
        ledgers.last?.fill(&verdict)
        if record.isDrill, let note = ledgers.first?.note { verdict.notes = [note] + (verdict.notes ?? []) }
    }
}

/// What is wrong with the writes in one reading of the stores.
struct WritesFinding: CaseFinding {
    enum Kind {
        /// Writes are lost, changed or repeated; `firstLoss` describes the first store that has lost too many.
        case damaged(Explanation, firstLoss: Explanation?)
        /// A store could not be read.
        case unknown(Explanation)
        /// If a store's client writes only rarely, a period without a write does not prove that the store has stopped.
        case stopped([String], areAllSlow: Bool)
        /// The loss is larger than RECOVERY_MAP.md allows.
        case aboveBudget(String)
    }

    let kind: Kind
    let isOfDrill: Bool
    let isAfterBoot: Bool

    let subject = "the clients' writes"
    var aspect: Verdict.Cause { isOfDrill ? .ledger : .check }
    var isFinal: Bool { isOfDrill || (isCertain && !isAfterBoot) }

    var isCertain: Bool {
        switch kind {
        case .damaged, .aboveBudget: true
        case .unknown: false
        case .stopped(_, let areAllSlow): !areAllSlow
        }
    }

    var words: Explanation {
        switch kind {
        case .damaged(let all, _): all
        case .unknown(let all): "it is not known whether writes were lost: \(all)"
        case .stopped(let stores, _):
            "the lab was healthy, but then these stores stopped accepting writes again: \(stores.joined(separator: ", "))"
        case .aboveBudget(let excess): Explanation([excess])
        }
    }

    static func wording(of findings: [Self], in judged: JudgedCase) -> Wording {
        var wording = Wording(explanation: findings[0].words)
        switch findings[0].kind {
        case .damaged(_, let loss?):
            wording.withoutOutput = "the restore has replaced a store's data: \(loss)"
        case .aboveBudget: wording.withoutOutput = wording.explanation
        default: break
        }
        return wording
    }
}
