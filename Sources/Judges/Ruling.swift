package import Evidence
import Surveys

/// The only place that chooses a result: failed, else unproven, else passed.
///
/// It reads nothing but a record: no lab, no cache and no clock.
package enum Ruling {
    /// All that is asked of a case, in the order of the verdict's checks.
    private static var checks: [any Check.Type] {
        [
            HealthCheck.self, OutageCheck.self, DataCheck.self, AnswersCheck.self, JobsCheck.self,
            LoginCheck.self, BootCheck.self,
            CompletenessCheck.self,
        ]
    }

    /// The verdict on a drill's case, a fidelity gate or an applied change.
    package static func verdict(on record: CaseRecord) -> Verdict {
        var verdict = record.draft
        let found = objections(to: JudgedCase(record), filling: &verdict)
        let objections =
            record.cutOff.map { [$0] }
            ?? record.host.excusing(naming(found, in: &verdict, of: record), ofDrill: record.isDrill)
        if let gravest = objections.gravest {
            verdict.result = gravest.result
            verdict.cause = gravest.cause
            verdict.explain(gravest.explanation)
            verdict.survey?.factsInReason = gravest.listedFacts
            // A time would read as if the lab had been recovered.
            if found.gravest?.cause != .budget { verdict.recoverySeconds = nil }
        } else {
            let words =
                record.isDrill ? CourseCheck.success(of: verdict, in: record) : ListCheck.success(of: verdict)
            verdict.result = .passed
            verdict.reason = record.section.prefix(for: verdict.badNight) + words
        }
        return verdict
    }

    /// What no later phase and no quiet run can put right, so that a drill need not go on.
    package static func finalObjection(to record: CaseRecord) -> Objection? {
        guard record.isDrill else { return nil }
        var unused = record.draft
        return
            (LedgerCheck.objections(to: record, filling: &unused)
            + CrashCheck.objections(to: record, filling: &unused)).gravest
    }

    /// Whether an applied change fails whatever its data, its jobs and a reboot would show.
    package static func hasFailedEarly(_ record: CaseRecord) -> Bool {
        guard !record.isDrill else { return false }
        var verdict = record.draft
        _ = ListCheck.objections(to: record, filling: &verdict)
        return verdict.checks?.allSatisfy(\.holds) == false
    }

    /// How the surveys so far fail a case; nil if they do not.
    package static func failedSurvey(in record: CaseRecord) -> Objection? {
        let judged = JudgedCase(record)
        var unused = record.draft
        let results = [
            DataCheck.result(of: judged, filling: &unused), BootCheck.result(of: judged, filling: &unused),
        ]
        return results.flatMap(\.objections).first { $0.result == .failed }
    }

    /// The objections of all checks as the evidence may have them, the most telling first.
    private static func objections(to judged: JudgedCase, filling verdict: inout Verdict) -> [Objection] {
        let record = judged.record
        let change = ChangeCheck(judged)
        change?.fill(&verdict)
        var all = ranked(runChecks(on: judged, filling: &verdict), in: judged)
        if let advice = judged.summary?.advice(on: all.gravest?.cause) { verdict.advise(advice) }
        if record.mayQuoteBackup { all = withheld(all, of: judged, filling: &verdict) }
        if let change { return change.namingWayBack(in: all, of: verdict) }
        guard record.isDrill else { return all }
        // A case goes on while a quiet run may explain its differences, and so it can fail a second time.
        let otherFailure = all.first { $0.result == .failed && $0.cause != .survey }
        if all.gravest?.cause == .survey, let otherFailure { verdict.note("Also, \(otherFailure.reason).") }
        return all + CourseCheck.objections(to: record)
    }

    /// Enters each check in the verdict, and returns the objections that count under the manifest's schema.
    private static func runChecks(on judged: JudgedCase, filling verdict: inout Verdict) -> [Objection] {
        let results = checks.map { check in check.result(of: judged, filling: &verdict) }
        for entry in results.compactMap(\.entry) { verdict.add(entry) }
        for objection in results.filter({ !$0.isEnforced }).flatMap(\.objections) {
            let outcome = objection.result == .failed ? "fail" : "be unproven"
            verdict.warn("With `schema: 4`, \(judged.record.subject) would \(outcome): \(objection.reason).")
        }
        nameUnusedDeclarations(besides: results.flatMap(\.usedDeclarations), of: judged, in: &verdict)
        return results.filter(\.isEnforced).flatMap(\.objections)
    }

    /// Puts lost data and wrong answers first, since they are often why the lab is not healthy, and what could not be seen last.
    private static func ranked(_ objections: [Objection], in judged: JudgedCase) -> [Objection] {
        // A server that does not start after a change only seems to have lost its data.
        let differences = judged.surveys.first?.all.differences ?? []
        let areServicesUp = !differences.contains { $0.item.kind == .server }
        let isLossCertain =
            !judged.isChange || judged.record.holds
            || areServicesUp && differences.contains(where: \.hasShrunk)
            || differences.contains { $0.isCertain && $0.item.server == nil }
        func rank(_ objection: Objection) -> Int {
            switch objection.cause {
            case .survey where isLossCertain, .answers: 0
            case .notSeen: 2
            default: 1
            }
        }
        return objections.sorted { rank($0) < rank($1) }
    }

    /// Takes out of the objections and the verdict all that may quote a real backup.
    private static func withheld(_ all: [Objection], of judged: JudgedCase, filling verdict: inout Verdict)
        -> [Objection]
    {
        if judged.isChange {
            return WithheldChange(record: judged.record, effects: judged.summary?.withheldEffects ?? [])
                .objections(among: all, filling: &verdict)
        }
        verdict.checks = verdict.checks?.map { check in
            guard let objection = all.first(where: { $0.finding == check.seen }) else { return check }
            return Verdict.Check(name: check.name, holds: check.holds, seen: objection.withheld.finding)
        }
        return all.map(\.withheld)
    }

    /// An entry that allows nothing today could hide a loss tomorrow.
    private static func nameUnusedDeclarations(
        besides used: [String], of judged: JudgedCase, in verdict: inout Verdict
    ) {
        let record = judged.record
        guard let rules = record.rules, rules.areEnforced, !judged.surveys.isEmpty else { return }
        let wasCheckedInFull =
            !judged.hasDifferences && record.ending == nil && record.surveysData && verdict.badNight == nil
        let usedByPlans = record.draft.change?.mayDiffer ?? []
        for entry in rules.mayDiffer where !used.contains(entry) && !usedByPlans.contains(entry) {
            if judged.isChange {
                verdict.noteOnce("The entry `\(entry)` of --may-differ matched nothing.")
            } else if wasCheckedInFull {
                verdict.warn(
                    "The entry `\(entry)` of `mayDiffer` matched nothing in this run. The section may have forgotten to change that. If it need not, remove the entry."
                )
            }
        }
    }

    /// Begins each reason with what was different that night.
    private static func naming(_ objections: [Objection], in verdict: inout Verdict, of record: CaseRecord)
        -> [Objection]
    {
        let breaks = record.section.breaks
        if !objections.isEmpty, breaks.count == 1 { verdict.badNight?.afterStep = breaks[0] }
        return objections.map { $0.led(by: record.section.prefix(for: verdict.badNight)) }
    }
}

extension CaseRecord.Section {
    /// Such as `started over after step 2 (line 14): `; empty for a plain case.
    fileprivate func prefix(for night: Verdict.BadNight?) -> String {
        guard let night else { return "" }
        return night.variant + (night.afterStep.map { " after step \($0) (line \(lines[$0 - 1]))" } ?? "")
            + ": "
    }
}
