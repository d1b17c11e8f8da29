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

    /// Returns the verdict on a drill's case, an applied change, or a fidelity gate (a test that the lab is like prod).
    package static func verdict(on record: CaseRecord) -> Verdict {
        var verdict = record.draft
        let objectionsOfChecks = Self.objections(to: JudgedCase(record), filling: &verdict)
        let objections: [Objection]
        if let cutOff = record.cutOff {
            // An interrupted run says nothing about the runbook, so the objections of the checks are dropped.
            objections = [cutOff]
        } else {
            let prefixed = prefixingVariant(to: objectionsOfChecks, in: &verdict, of: record)
            objections = record.host.excusing(prefixed, ofDrill: record.isDrill)
        }
        if let gravest = objections.gravest {
            verdict.result = gravest.result
            verdict.cause = gravest.cause
            verdict.explain(gravest.explanation)
            verdict.survey?.factsInReason = gravest.listedFacts
            // A recovery time would suggest that the lab was recovered. Keep it only if the recovery was just too slow.
            if objectionsOfChecks.gravest?.cause != .budget { verdict.recoverySeconds = nil }
        } else {
            let words =
                record.isDrill ? CourseCheck.success(of: verdict, in: record) : ListCheck.success(of: verdict)
            verdict.result = .passed
            verdict.reason = record.section.prefix(for: verdict.badNight) + words
        }
        return verdict
    }

    /// Returns an objection to the writes or to crashing services; nil if there is none, or if the case is not a drill.
    ///
    /// No later phase and no quiet run can remove such an objection, so the drill can stop early.
    package static func finalObjection(to record: CaseRecord) -> Objection? {
        guard record.isDrill else { return nil }
        var discardedVerdict = record.draft
        let ledgerObjections = LedgerCheck.objections(to: record, filling: &discardedVerdict)
        let crashObjections = CrashCheck.objections(to: record, filling: &discardedVerdict)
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
        var discardedVerdict = record.draft
        let results = [
            DataCheck.result(of: judged, filling: &discardedVerdict),
            BootCheck.result(of: judged, filling: &discardedVerdict),
        ]
        return results.flatMap(\.objections).first { $0.result == .failed }
    }

    /// Runs all checks, and returns their objections with the most useful first.
    ///
    /// If the case has restored a real backup, any text that could quote production's data is removed.
    private static func objections(to judged: JudgedCase, filling verdict: inout Verdict) -> [Objection] {
        let record = judged.record
        let change = ChangeCheck(judged)
        change?.fill(&verdict)
        let unranked = runChecks(on: judged, filling: &verdict)
        var all = ranked(unranked, in: judged)
        if let advice = judged.summary?.advice(on: all.gravest?.cause) { verdict.advise(advice) }
        if record.mayQuoteBackup { all = withheld(all, of: judged, filling: &verdict) }
        if let change { return change.namingWayBack(in: all, of: verdict) }
        // A fidelity gate has no fault and no section, so the remaining checks do not apply to it.
        guard record.isDrill else { return all }
        noteSecondFailure(among: all, in: &verdict)
        return all + CourseCheck.objections(to: record)
    }

    /// If a difference in the survey decides the result, adds a note about a second failure with another cause.
    ///
    /// A case does not stop at a difference that a quiet run may still explain. So a later phase can fail too.
    private static func noteSecondFailure(among objections: [Objection], in verdict: inout Verdict) {
        guard objections.gravest?.cause == .survey else { return }
        let otherFailure = objections.first { $0.result == .failed && $0.cause != .survey }
        if let otherFailure { verdict.note("Also, \(otherFailure.reason).") }
    }

    /// Adds each check to the verdict, and returns the objections that decide the result.
    ///
    /// A manifest with `schema: 3` or lower is not judged by the newest checks. Their objections become warnings.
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
    /// If a change has left a database server down, the survey cannot read its data, which then only seems to be lost.
    private static func isDataLossCertain(in judged: JudgedCase) -> Bool {
        if !judged.isChange || judged.record.holds { return true }
        let differences = judged.surveys.first?.all.differences ?? []
        let areServersUp = !differences.contains { $0.item.kind == .server }
        // Every server is as before, so an item with fewer rows or files has really lost them.
        if areServersUp, differences.contains(where: \.hasShrunk) { return true }
        // A server that is down cannot explain the loss of an item that belongs to no server.
        return differences.contains { $0.isCertain && $0.item.server == nil }
    }

    /// Removes the lab's output from the objections and from the verdict, because it could quote a real backup.
    private static func withheld(_ all: [Objection], of judged: JudgedCase, filling verdict: inout Verdict)
        -> [Objection]
    {
        if judged.isChange {
            let change = WithheldChange(record: judged.record, effects: judged.summary?.withheldEffects ?? [])
            return change.objections(among: all, filling: &verdict)
        }
        verdict.checks = verdict.checks?.map { check in
            // The text of a failed check is a copy of its objection's reason, so it must be replaced too.
            let objection = all.first { objection in objection.finding == check.seen }
            guard let objection else { return check }
            return Verdict.Check(name: check.name, holds: check.holds, seen: objection.withheld.finding)
        }
        return all.map(\.withheld)
    }

    /// Reports each entry of `mayDiffer` that matched nothing, because such an entry could hide a loss later.
    private static func nameUnusedDeclarations(
        besides usedEntries: [String], of judged: JudgedCase, in verdict: inout Verdict
    ) {
        let record = judged.record
        guard let rules = record.rules, rules.areEnforced, !judged.surveys.isEmpty else { return }
        // If a drill was not compared to its end, an unused entry may belong to the part that was left out.
        let wasCheckedInFull =
            !judged.hasDifferences && record.ending == nil && record.surveysData && verdict.badNight == nil
        let usedByPlans = record.draft.change?.mayDiffer ?? []
        for entry in rules.mayDiffer where !usedEntries.contains(entry) && !usedByPlans.contains(entry) {
            if judged.isChange {
                verdict.noteOnce("The entry `\(entry)` of --may-differ matched nothing.")
            } else if wasCheckedInFull {
                verdict.warn(
                    "The entry `\(entry)` of `mayDiffer` matched nothing in this run. The section may have forgotten to change that. If it need not, remove the entry."
                )
            }
        }
    }

    /// If the case is a bad night (a harder variant of another case), begins each reason with the variant's name.
    ///
    /// In one variant, the operator stops after a step and starts the section again. If that happened exactly once,
    /// and there is an objection, the verdict also records the number of that step.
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
    /// Returns the words that begin the reason of a bad night, such as `started over after step 2 (line 14): `.
    ///
    /// A bad night is a harder variant of a case. For any other case, the text is empty.
    fileprivate func prefix(for night: Verdict.BadNight?) -> String {
        guard let night else { return "" }
        guard let step = night.afterStep else { return night.variant + ": " }
        return night.variant + " after step \(step) (line \(lines[step - 1])): "
    }
}
