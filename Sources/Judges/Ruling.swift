package import Evidence
import Surveys

/// Makes the verdict on a case.
///
/// No other code chooses a result.
///
/// A case fails if any objection fails it. It is unproven if it has only other objections, and passes if it has
/// none. The only input is the case's record: the ruling reads no lab, no cache and no clock.
package enum Ruling {
    /// The checks that run on every case, in the order in which the verdict lists them.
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
        let found = Self.objections(to: JudgedCase(record), filling: &verdict)
        let objections: [Objection]
        if let cutOff = record.cutOff {
            objections = [cutOff]
        } else {
            let prefixed = prefixingVariant(to: found, in: &verdict, of: record)
            objections = record.host.excusing(prefixed, ofDrill: record.isDrill)
        }
        if let gravest = objections.gravest {
            verdict.result = gravest.result
            verdict.cause = gravest.cause
            verdict.explain(gravest.explanation)
            verdict.survey?.factsInReason = gravest.listedFacts
            // A recovery time would suggest that the lab was recovered. Keep it only if the recovery was just too slow.
            if found.gravest?.cause != .budget { verdict.recoverySeconds = nil }
        } else {
            let words =
                record.isDrill ? CourseCheck.success(of: verdict, in: record) : ListCheck.success(of: verdict)
            verdict.result = .passed
            verdict.reason = record.section.prefix(for: verdict.badNight) + words
        }
        return verdict
    }

    /// Returns an objection that no later phase and no quiet run can remove.
    ///
    /// The drill can then stop early.
    package static func finalObjection(to record: CaseRecord) -> Objection? {
        guard record.isDrill else { return nil }
        var unused = record.draft
        let ledgerObjections = LedgerCheck.objections(to: record, filling: &unused)
        let crashObjections = CrashCheck.objections(to: record, filling: &unused)
        return (ledgerObjections + crashObjections).gravest
    }

    /// Whether an applied change has already failed, before its data, its jobs and a reboot are checked.
    package static func hasFailedEarly(_ record: CaseRecord) -> Bool {
        guard !record.isDrill else { return false }
        var verdict = record.draft
        _ = ListCheck.objections(to: record, filling: &verdict)
        return verdict.checks?.allSatisfy(\.holds) == false
    }

    /// Returns the first failure that the data check or the boot check finds in the record so far, or nil.
    package static func failedSurvey(in record: CaseRecord) -> Objection? {
        let judged = JudgedCase(record)
        var unused = record.draft
        let results = [
            DataCheck.result(of: judged, filling: &unused), BootCheck.result(of: judged, filling: &unused),
        ]
        return results.flatMap(\.objections).first { $0.result == .failed }
    }

    /// Runs all checks, and returns their objections with the most useful first.
    ///
    /// Any text that could quote a real backup is removed.
    private static func objections(to judged: JudgedCase, filling verdict: inout Verdict) -> [Objection] {
        let record = judged.record
        let change = ChangeCheck(judged)
        change?.fill(&verdict)
        let unranked = runChecks(on: judged, filling: &verdict)
        var all = ranked(unranked, in: judged)
        if let advice = judged.summary?.advice(on: all.gravest?.cause) { verdict.advise(advice) }
        if record.mayQuoteBackup { all = withheld(all, of: judged, filling: &verdict) }
        if let change { return change.namingWayBack(in: all, of: verdict) }
        guard record.isDrill else { return all }
        noteSecondFailure(among: all, in: &verdict)
        return all + CourseCheck.objections(to: record)
    }

    /// If the survey decides the result, adds a note about a failure that has another cause.
    ///
    /// A case continues as long as a quiet run may explain its differences, so a later phase can fail too.
    private static func noteSecondFailure(among objections: [Objection], in verdict: inout Verdict) {
        guard objections.gravest?.cause == .survey else { return }
        let otherFailure = objections.first { $0.result == .failed && $0.cause != .survey }
        if let otherFailure { verdict.note("Also, \(otherFailure.reason).") }
    }

    /// Adds each check to the verdict, and returns the objections that count under the manifest's schema.
    private static func runChecks(on judged: JudgedCase, filling verdict: inout Verdict) -> [Objection] {
        let results = checks.map { check in check.result(of: judged, filling: &verdict) }
        for entry in results.compactMap(\.entry) { verdict.add(entry) }
        let unenforcedObjections = results.filter { !$0.isEnforced }.flatMap(\.objections)
        for objection in unenforcedObjections {
            let outcome = objection.result == .failed ? "fail" : "be unproven"
            verdict.warn("With `schema: 4`, \(judged.record.subject) would \(outcome): \(objection.reason).")
        }
        nameUnusedDeclarations(besides: results.flatMap(\.usedDeclarations), of: judged, in: &verdict)
        return results.filter(\.isEnforced).flatMap(\.objections)
    }

    /// Sorts the objections so that the most useful comes first.
    ///
    /// Lost data and wrong answers come first, because they often explain why the lab is not healthy. Data that the
    /// survey could not see comes last.
    private static func ranked(_ objections: [Objection], in judged: JudgedCase) -> [Objection] {
        let isLossCertain = isDataLossCertain(in: judged)
        func rank(_ objection: Objection) -> Int {
            switch objection.cause {
            case .survey where isLossCertain, .answers: 0
            case .notSeen: 2
            default: 1
            }
        }
        return objections.sorted { rank($0) < rank($1) }
    }

    /// Whether data that is missing from the survey is really lost.
    ///
    /// If a server does not start after a change, its data only seems to be lost.
    private static func isDataLossCertain(in judged: JudgedCase) -> Bool {
        if !judged.isChange || judged.record.holds { return true }
        let differences = judged.surveys.first?.all.differences ?? []
        let areServersUp = !differences.contains { $0.item.kind == .server }
        if areServersUp, differences.contains(where: \.hasShrunk) { return true }
        return differences.contains { $0.isCertain && $0.item.server == nil }
    }

    /// Removes any text that could quote a real backup from the objections and from the verdict.
    private static func withheld(_ all: [Objection], of judged: JudgedCase, filling verdict: inout Verdict)
        -> [Objection]
    {
        if judged.isChange {
            let change = WithheldChange(record: judged.record, effects: judged.summary?.withheldEffects ?? [])
            return change.objections(among: all, filling: &verdict)
        }
        verdict.checks = verdict.checks?.map { check in
            let objection = all.first { objection in objection.finding == check.seen }
            guard let objection else { return check }
            return Verdict.Check(name: check.name, holds: check.holds, seen: objection.withheld.finding)
        }
        return all.map(\.withheld)
    }

    /// Reports each entry of `mayDiffer` that matched nothing, because such an entry could hide a loss later.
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

    /// Begins each reason with the name of the variant (the "bad night"), if the case is a variant of another case.
    ///
    /// If there is an objection and the operator started over exactly once, the verdict also records that step.
    private static func prefixingVariant(
        to objections: [Objection], in verdict: inout Verdict, of record: CaseRecord
    )
        -> [Objection]
    {
        let breaks = record.section.breaks
        if !objections.isEmpty, breaks.count == 1 { verdict.badNight?.afterStep = breaks[0] }
        let prefix = record.section.prefix(for: verdict.badNight)
        return objections.map { $0.led(by: prefix) }
    }
}

extension CaseRecord.Section {
    /// The start of a variant's reason, such as `started over after step 2 (line 14): `.
    ///
    /// Empty for a plain case.
    fileprivate func prefix(for night: Verdict.BadNight?) -> String {
        guard let night else { return "" }
        guard let step = night.afterStep else { return night.variant + ": " }
        return night.variant + " after step \(step) (line \(lines[step - 1])): "
    }
}
