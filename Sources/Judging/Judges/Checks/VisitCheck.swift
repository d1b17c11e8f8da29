import Basics
import Evidence
import Findings
import Questions
import Surveys

/// Checks that an app can still be used: it stores what it is sent, keeps its sessions, and shows the same numbers.
struct VisitCheck: Check {
    private let record: CaseRecord

    init?(_ judged: JudgedCase) {
        guard judged.record.holds, judged.record.answers != nil || judged.record.logins != nil else {
            return nil
        }
        record = judged.record
    }

    let name: String? = "visit"
    var success: String? { record.visit == nil ? nil : tried.words }

    var findings: [any CaseFinding] { forms + probes + record.lostSessions + record.otherNumbers }

    private var forms: [any CaseFinding] {
        guard let forms = record.visit?.forms, let round = forms.rounds.last else { return [] }
        return FormComparison(of: round.answers, with: forms.base).differences.map {
            LostWrite(
                subject: $0.answer.label, detail: $0.detail, isCertain: $0.weight == .lost,
                wait: $0.answer.isTimeout ? round.wait : nil)
        }
    }

    private var probes: [any CaseFinding] {
        guard let probes = record.visit?.probes, !probes.hasWritten else { return [] }
        let tables = (record.survey?.before.items ?? []).filter { probes.tables.contains($0.id) }
        let detail = "added rows to \(tables.map { "`\($0.name)`" }.inWords), and now store nothing"
        return [LostWrite(subject: "writes of the probes", detail: detail)]
    }

    private var tried: Verdict.Visit {
        let pages = [record.answers, record.logins].compactMap { $0?.rounds.last?.answers.servedPages }
        return Verdict.Visit(
            pages: pages.map(\.all).reduce(0, +), pagesAsStranger: pages.map(\.asStranger).reduce(0, +),
            storingForms: record.visit?.forms?.rounds.last?.answers.storingForms ?? 0,
            hasStoringProbe: record.visit?.probes?.hasWritten == true)
    }

    func report(in verdict: inout Verdict) { verdict.visit = tried }
}

/// Something that a visitor could do in the base, and that fails a case until it is declared.
private protocol VisitFinding: CaseFinding {}

extension VisitFinding {
    var aspect: Verdict.Cause { .answers }
    var words: Explanation { "\(subject) \(detail ?? "")" }
    var listedAs: Verdict.ChangeReport.Effect.Kind? { isCertain ? .lost : .notSeen }
    func entries(among declared: Declarations) -> [String] { declared.matching(subject) }

    static func wording(of findings: [Self], in judged: JudgedCase) -> Wording {
        var wording = Wording(ofFirst: findings)
        let remedy = judged.isChange ? "Correct the change." : "Add what is missing to the section."
        wording.suggestion =
            findings[0].isCertain
            ? Suggestion(
                remedy: remedy, condition: "Only if you mean this,", entries: findings.map(\.subject))
            : Suggestion(condition: "Try this yourself, and then", entries: findings.map(\.subject))
        return wording
    }
}

private struct LostWrite: VisitFinding {
    let subject: String
    let detail: String?
    var isCertain = true
    var wait: Objection.Wait?
}

private struct LostSession: VisitFinding {
    let subject: String
    /// Whether a session outlives a plain restart in the base; nil until that has been tried.
    let outlivesRestart: Bool?

    var isInBase: Bool { outlivesRestart == false }
    var isCertain: Bool { outlivesRestart != nil }
    var awaitsBase: Bool { !isCertain }
    var detail: String? {
        "no longer works after the change"
            + (isCertain
                ? ", although it outlives a restart. Does the app have another secret key?" : "")
    }
}

private struct WrongNumbers: VisitFinding {
    let first: OtherNumber
    let count: Int
    /// Whether the base has shown the old lines again, so that they are no clock and no counter.
    let isCertain: Bool

    var awaitsBase: Bool { !isCertain }
    var subject: String { "numbers of \(first.page.label)" }
    var detail: String? {
        let more = count > 1 ? ", and so do \((count - 1).counting("more line"))" : ""
        return
            "differ for the same row of `\(first.row.table)`: `\(first.before.asQuote)` is now `\(first.now.asQuote)`\(more)"
    }
}

extension CaseRecord {
    fileprivate var lostSessions: [any CaseFinding] {
        (visit?.oldSessions?.endedSessions ?? []).map { label in
            LostSession(subject: label, outlivesRestart: visit?.sessionsAfterRestart?.works(label))
        }
    }

    fileprivate var otherNumbers: [any CaseFinding] {
        // After a restore, a new sandbox of the base has other rows, and so cannot be asked again.
        guard let survey, survey.restored == nil, let last = survey.readings.last?.after else { return [] }
        return [answers, logins].compactMap(\.self).flatMap { asked -> [any CaseFinding] in
            var base = asked.base
            for again in visit?.pagesAgain ?? [] { base.keepNumbers(repeatedIn: again) }
            let found = asked.rounds.suffix(1).flatMap {
                OtherNumber.all(in: $0.answers, unlike: base, from: survey.before, to: last)
            }
            return Dictionary(grouping: found, by: \.page.label).sorted { $0.key < $1.key }.map {
                _, numbers in
                WrongNumbers(first: numbers[0], count: numbers.count, isCertain: visit?.pagesAgain != nil)
            }
        }
    }

    /// Whether the base must show what a plain restart does to a session.
    package var needsTrialOfSessions: Bool { isOpen(lostSessions) }

    /// Whether the base must show its pages again, before a number is blamed.
    package var needsPagesAgain: Bool { isOpen(otherNumbers) }

    private func isOpen(_ findings: [any CaseFinding]) -> Bool {
        let judged = JudgedCase(self)
        return findings.contains { judged.fate(of: $0) == .unchecked }
    }
}
