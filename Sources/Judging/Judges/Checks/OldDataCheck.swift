import Basics
import Evidence
import Findings
import Surveys

/// Checks that a case had old data to try its restore or its change on.
struct OldDataCheck: Check {
    private let judged: JudgedCase
    private var record: CaseRecord { judged.record }

    init?(_ judged: JudgedCase) { self.judged = judged }

    var findings: [any CaseFinding] { emptyRestores + untriedStatements + gapsOfRealBackup }

    /// The clients' records are seconds old, so they do not show that a backup has all data.
    private var emptyRestores: [NoOldData] {
        guard record.isDrill, record.backedUp != nil else { return [] }
        return (judged.surveys.first?.comparison.emptyData ?? []).map { NoOldData(subject: $0) }
    }

    /// On a real backup, a table is empty only if production's is.
    private var untriedStatements: [NoOldData] {
        guard record.draft.case == Verdict.applyCase else { return [] }
        return (judged.summary?.untriedTables ?? []).map { NoOldData(subject: $0.table.label, untried: $0) }
    }

    private var gapsOfRealBackup: [GapOfBackup] {
        (record.gapsOfRealBackup ?? []).map { GapOfBackup(gap: $0, isCertain: record.isDrill) }
    }
}

private struct NoOldData: CaseFinding {
    let subject: String
    /// Nil for a restore.
    var untried: EmptyTables.Untried?

    let aspect = Verdict.Cause.noOldData
    let isCertain = false

    func entries(among declared: Declarations) -> [String] { untried?.entries(among: declared) ?? [] }

    var words: Explanation { "\(subject) \(detail ?? "")" }
    var detail: String? { untried.map { "is empty in the lab, but \($0.words)" } }
    var listedAs: Verdict.ChangeReport.Effect.Kind? { .notSeen }

    static func wording(of findings: [Self], in judged: JudgedCase) -> Wording {
        let next = "Give the lab old data, with a step of `provision` that writes some"
        guard judged.isChange else {
            let empty = findings.map(\.subject).inWords
            return Wording(
                explanation: Explanation(
                    ["no old data was restored, since this was empty before the case: \(empty)"],
                    next: "\(next)."))
        }
        var wording = Wording(ofFirst: findings)
        let drill = judged.summary?.realBackupDrills(in: judged.record)?.first
        wording.explanation.next =
            drill.map { "Try it on production's data, with `drillctl apply --after \($0)`." }
            ?? "\(next), and commit that first."
        return wording
    }
}

private struct GapOfBackup: CaseFinding {
    let gap: BackupGap
    /// A change is not to blame for the backup on which it is tried.
    let isCertain: Bool

    var subject: String { gap.label }
    var aspect: Verdict.Cause { isCertain ? .survey : .section }
    func entries(among declared: Declarations) -> [String] { declared.matching(subject) }
    var words: Explanation { "\(subject) \(gap.detail)" }

    /// It names only what the lab had before the restore, so nothing is withheld.
    static func wording(of gaps: [Self], in judged: JudgedCase) -> Wording {
        let listed = Array(gaps.prefix(4))
        let more = gaps.count > listed.count ? ["and \(gaps.count - listed.count) more"] : []
        let facts = ["the real backup has not brought all data back"] + listed.map(\.words.sentence) + more
        let suggestion = Suggestion(
            remedy: "Check the job that makes this backup.", condition: "Only if production lacks this too,",
            entries: gaps.map(\.subject))
        return Wording(explanation: Explanation(facts), suggestion: suggestion, mayQuoteLab: false)
    }
}
