import Basics
import Evidence
import Findings
import Surveys

/// Puts the findings of a case and their fates into words.
struct VerdictWriter {
    let judged: JudgedCase
    let results: [CheckResult]
    /// The complaints of all checks, the most useful first.
    let complaints: [Complaint]

    private var record: CaseRecord { judged.record }

    var verdict: Verdict {
        var verdict = record.draft
        let reporter = ChangeReporter(judged)
        reporter?.fill(&verdict)
        for result in results {
            result.check.report(in: &verdict)
            for effect in result.effects { verdict.change?.insert(effect) }
            if let entry = entry(for: result) { verdict.add(entry) }
        }
        for note in results.flatMap({ $0.notes(listingEffects: judged.isChange) }) { verdict.noteOnce(note) }
        nameUnusedEntries(in: &verdict)
        if let suggestion = suggestionForData { verdict.advise(suggestion.words(forChange: true)) }
        withheldChange?.withhold(in: &verdict)

        if let objection = decidingObjection(in: &verdict) {
            decide(&verdict, by: objection)
        } else {
            verdict.result = .passed
            verdict.reason = variant(of: verdict) + Success.words(for: verdict, in: record)
        }
        if verdict.kind == .gate, judged.isChange {
            verdict.adaptToSectionOfGate(suggestsEntries: suggestsEntries)
        }
        return verdict
    }

    private func entry(for result: CheckResult) -> Verdict.Check? {
        guard let name = result.check.name else { return nil }
        guard let complaint = result.complaints.gravest else {
            return result.check.success.map { Verdict.Check(name: name, holds: true, seen: $0) }
        }
        // The list of a change is withheld as a whole.
        let objection =
            record.mayQuoteBackup && !judged.isChange ? complaint.objection.withheld : complaint.objection
        return Verdict.Check(
            name: name, holds: false, seen: objection.explanation.lines.joined(separator: "; "))
    }

    /// An unused entry of `mayDiffer` should be removed, because it could hide a real loss later.
    private func nameUnusedEntries(in verdict: inout Verdict) {
        guard !judged.surveys.isEmpty else { return }
        let usedByOpenTofuPlans = record.draft.change?.mayDiffer ?? []
        let used = Set(results.flatMap(\.usedEntries) + usedByOpenTofuPlans)
        // In a variant or an incomplete run of a drill, even a needed entry can match nothing.
        let wasComparedInFull = record.ending == nil && record.surveysData && !judged.hasDifferences

        for entry in judged.declarations.patterns where !used.contains(entry) {
            if judged.isChange {
                verdict.noteOnce("The entry `\(entry)` of --may-differ matched nothing.")
            } else if verdict.badNight == nil, wasComparedInFull {
                verdict.warn(
                    "The entry `\(entry)` of `mayDiffer` matched nothing in this run. The section may have forgotten to change that. If it need not, remove the entry."
                )
            }
        }
    }
}

// MARK: - The suggested entries

extension VerdictWriter {
    private var failsInSeveralWays: Bool {
        // Data that is dropped on purpose is no longer saved either, and one suggestion has the entries for both.
        let failures = results.map {
            $0.complaints.filter { $0.result == .failed || $0.isExcused }.map(\.cause)
        }.filter {
            !$0.isEmpty
        }
        let ofData = failures.count { $0.allSatisfy { $0 == .survey || $0 == .backup } }
        return judged.isChange && min(ofData, 1) + failures.count - ofData > 1
    }

    /// The entries for the data that a change has lost, and for the backups that it has ended.
    private var suggestionForData: Suggestion? {
        guard let cause = complaints.gravest?.cause, let summary = judged.summary, !failsInSeveralWays else {
            return nil
        }
        let gaps = results.flatMap(\.findings).filter { !$0.fate.letsPass }.compactMap {
            $0.finding as? JobGap
        }
        let entries = (summary.entriesForLosses + gaps.filter(\.isCertain).map(\.entry)).distinct
        guard !entries.isEmpty else { return nil }
        return switch cause {
        case .notSeen: Suggestion(condition: "Check this data yourself, and then", entries: entries)
        case .survey, .backup:
            Suggestion(
                remedy: "Correct the change.", condition: "Only if production can do without all of this,",
                entries: entries)
        default: nil
        }
    }

    private var suggestsEntries: Bool {
        guard let gravest = complaints.gravest, !gravest.isExcused, !failsInSeveralWays else { return false }
        return gravest.wording.suggestion != nil || suggestionForData != nil
    }
}

// MARK: - The reason

extension VerdictWriter {
    private var withheldChange: WithheldChange? {
        guard judged.isChange, record.mayQuoteBackup else { return nil }
        return WithheldChange(record: record, effects: judged.summary?.withheldEffects ?? [])
    }

    /// Returns nil if the case passes.
    private func decidingObjection(in verdict: inout Verdict) -> Objection? {
        // An interrupted run says nothing about the runbook.
        if let interruption = record.cutOff { return interruption }
        guard let gravest = complaints.gravest else { return nil }

        // If the operator began the section again several times, no step is named.
        if record.section.breaks.count == 1 { verdict.badNight?.afterStep = record.section.breaks[0] }
        // A drill goes on after a difference between the surveys, which a quiet run may explain. So it can fail again.
        if record.isDrill, gravest.cause == .survey,
            let other = complaints.first(where: { $0.result == .failed && $0.cause != .survey })
        {
            verdict.note("Also, \(objection(for: other, in: verdict).reason).")
        }

        func worded(_ complaint: Complaint) -> Objection {
            objection(for: complaint, in: verdict).led(by: variant(of: verdict))
        }
        var deciding = worded(gravest)
        guard gravest.result == .unproven else { return deciding }
        if let problem = record.host.problem {
            let lastSeen = complaints.first(where: \.isExcused) ?? complaints.first { $0.cause != .host }
            deciding.blameHost(for: problem, lastSeen: lastSeen.map(worded))
        } else if gravest.isExcused, let excuse = deciding.wait.flatMap(record.host.excuse) {
            let next = gravest.wording.suggestion.map { _ in "Run the case again on an idle host." }
            deciding.blameHost(for: excuse, lastSeen: deciding, next: next)
        }
        return deciding
    }

    private func objection(for complaint: Complaint, in verdict: Verdict) -> Objection {
        var objection = complaint.objection
        let wording = complaint.wording
        if let suggestion = wording.suggestion {
            objection.explanation.next =
                failsInSeveralWays ? Suggestion.none : suggestion.words(forChange: judged.isChange)
        }
        if record.mayQuoteBackup, wording.mayQuoteLab {
            objection = withheldChange?.withheld(objection, in: verdict) ?? objection.withheld
        }
        // A hook that has not run takes no data away.
        if complaint.result == .failed, complaint.cause != .survey,
            let cause = record.change?.hooksLeftOut?.cause
        {
            objection.explanation.facts.append(cause)
        }
        if complaint.result == .failed, let wayBack = ChangeReporter(judged)?.wayBack {
            objection.explanation = wayBack + objection.explanation
        }
        return objection
    }

    private func decide(_ verdict: inout Verdict, by objection: Objection) {
        verdict.result = objection.result
        verdict.cause = objection.cause
        verdict.explain(objection.explanation)
        verdict.survey?.factsInReason = objection.listedFacts
        // A recovery time would suggest that the lab was recovered. So only a case that was merely too slow keeps it.
        let others = complaints.filter { $0.cause != .host }
        if others.gravest?.cause != .budget { verdict.recoverySeconds = nil }
    }

    /// The words that begin the reason of a bad night, such as `started over after step 2 (line 14): `.
    private func variant(of verdict: Verdict) -> String {
        guard let night = verdict.badNight else { return "" }
        guard let step = night.afterStep else { return night.variant + ": " }
        return night.variant + " after step \(step) (line \(record.section.lines[step - 1])): "
    }
}

extension Objection {
    fileprivate mutating func blameHost(for problem: String, lastSeen: Objection?, next: String? = nil) {
        cause = .host
        listedFacts = nil
        explanation =
            Explanation([problem], next: next) + (lastSeen.map { "last seen: \($0)" } ?? Explanation([]))
    }
}

extension Verdict.ChangeReport {
    mutating func insert(_ effect: Effect) { effects = (effects + [effect]).orderedByKind }
}

extension [Verdict.ChangeReport.Effect] {
    /// Effects of the same kind keep their order.
    var orderedByKind: Self { Element.Kind.allCases.flatMap { kind in filter { $0.kind == kind } } }
}
