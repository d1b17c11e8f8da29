package import Evidence
import Surveys

/// Makes the verdict on a case; no other code chooses a result.
///
/// A case fails if any objection fails it. It is unproven if it has only other objections, and passes if it has
/// none. The only input is the case's record: the ruling reads no lab, no cache and no clock.
package enum Ruling {
    /// The checks that run on every case, in the order in which the verdict lists them.
    private static var checks: [any Check.Type] {
        [
            HealthCheck.self, WorkloadCheck.self, ServicesCheck.self, OutageCheck.self, RefusalCheck.self,
            DataCheck.self, AnswersCheck.self, JobsCheck.self, LoginCheck.self, BootCheck.self,
            CompletenessCheck.self,
            IgnoredCheck.self,
        ]
    }

    package static func verdict(on record: CaseRecord) -> Verdict {
        var verdict = rule(on: record)
        if record.draft.kind == .gate, record.change != nil { verdict.adaptToSectionOfGate() }
        return verdict
    }

    private static func rule(on record: CaseRecord) -> Verdict {
        var verdict = record.draft
        let objectionsOfChecks = objections(to: JudgedCase(record), filling: &verdict)
        let remaining = remainingObjections(among: objectionsOfChecks, of: record, filling: &verdict)
        guard let gravest = remaining.gravest else {
            markAsPassed(&verdict, of: record)
            return verdict
        }
        decide(&verdict, by: gravest)
        // A recovery time would suggest that the lab was recovered. So only a case that was merely too slow keeps it.
        let wasOnlyTooSlow = objectionsOfChecks.gravest?.cause == .budget
        if !wasOnlyTooSlow { verdict.recoverySeconds = nil }
        return verdict
    }

    /// Returns the objections that remain when problems of the run itself are considered.
    ///
    /// For example, a timeout on a busy host makes the case unproven instead of failed.
    private static func remainingObjections(
        among objections: [Objection], of record: CaseRecord, filling verdict: inout Verdict
    ) -> [Objection] {
        // An interrupted run says nothing about the runbook, so the interruption replaces all other objections.
        if let interruption = record.cutOff { return [interruption] }
        if !objections.isEmpty { recordStepOfStartingOver(in: &verdict, of: record) }
        let nameOfVariant = record.section.prefix(for: verdict.badNight)
        let prefixed = objections.map { $0.led(by: nameOfVariant) }
        return record.host.excusing(prefixed, ofDrill: record.isDrill)
    }

    private static func decide(_ verdict: inout Verdict, by objection: Objection) {
        verdict.result = objection.result
        verdict.cause = objection.cause
        verdict.explain(objection.explanation)
        verdict.survey?.factsInReason = objection.listedFacts
    }

    private static func markAsPassed(_ verdict: inout Verdict, of record: CaseRecord) {
        let words =
            record.isDrill ? CourseCheck.success(of: verdict, in: record) : ListCheck.success(of: verdict)
        verdict.result = .passed
        verdict.reason = record.section.prefix(for: verdict.badNight) + words
    }

    /// Returns a problem that lets a drill stop early: lost writes, for example, or a service that keeps crashing.
    ///
    /// Later phases and quiet runs cannot excuse these problems. The result is always nil if the case is not a drill.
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
        if ServicesCheck.failsChange(record) { return true }
        var verdict = record.draft
        // Only the checks and the outages that this adds to the verdict are needed.
        verdict.change = Verdict.ChangeReport()
        _ = ListCheck.objections(to: record, filling: &verdict)
        // A plain restart is tried last. If it excuses an outage, all other checks must have run.
        let mayBeExcused = record.change?.plainRestartSeconds == nil && record.mayBeExcusedByRestart(verdict)
        let checksSoFar = (verdict.checks ?? []).filter { !mayBeExcused || $0.name != "outage" }
        return checksSoFar.contains { check in !check.holds } || WorkloadCheck.hasFailed(record)
    }

    package static func failedSurvey(in record: CaseRecord) -> Objection? {
        let judged = JudgedCase(record)
        var discardedVerdict = record.draft
        let results = [
            DataCheck.result(of: judged, filling: &discardedVerdict),
            BootCheck.result(of: judged, filling: &discardedVerdict),
        ]
        return results.flatMap(\.objections).first { $0.result == .failed }
    }

    private static func objections(to judged: JudgedCase, filling verdict: inout Verdict) -> [Objection] {
        if let change = ChangeCheck(judged) {
            change.fill(&verdict)
            let objections = commonObjections(to: judged, filling: &verdict)
            change.orderWarnings(in: &verdict)
            let objectionsWithAdvice = change.namingWayBack(in: objections, of: verdict)
            return objectionsWithAdvice
        }
        let objections = commonObjections(to: judged, filling: &verdict)
        guard judged.record.isDrill else { return objections }
        noteFailureBesidesSurvey(among: objections, in: &verdict)
        let objectionsToSection = CourseCheck.objections(to: judged.record)
        return objections + objectionsToSection
    }

    private static func commonObjections(to judged: JudgedCase, filling verdict: inout Verdict) -> [Objection]
    {
        let unranked = runChecks(on: judged, filling: &verdict)
        var objections = ranked(unranked, in: judged)
        if judged.isChange, failsInSeveralWays(objections) {
            objections = objections.map(\.withoutEntries)
        } else if let advice = judged.summary?.advice(on: objections.gravest?.cause) {
            verdict.advise(advice)
        }
        guard judged.record.mayQuoteBackup else { return objections }
        return withheld(objections, of: judged, filling: &verdict)
    }

    /// One failure may be the cause of the other, so no entry of `--may-differ` is suggested for either.
    private static func failsInSeveralWays(_ objections: [Objection]) -> Bool {
        // Data that is dropped on purpose is no longer saved either, and one advice has the entries for both.
        let failures = objections.filter { $0.result == .failed }
        let ofData = failures.count { [.survey, .backup].contains($0.cause) }
        return min(ofData, 1) + failures.count - ofData > 1
    }

    /// A case can fail a second time, because it continues after it finds a difference between the surveys.
    ///
    /// It continues because a quiet run may later show that the difference is harmless.
    private static func noteFailureBesidesSurvey(among objections: [Objection], in verdict: inout Verdict) {
        guard objections.gravest?.cause == .survey else { return }
        let otherFailure = objections.first { $0.result == .failed && $0.cause != .survey }
        if let otherFailure { verdict.note("Also, \(otherFailure.reason).") }
    }

    private static func runChecks(on judged: JudgedCase, filling verdict: inout Verdict) -> [Objection] {
        let results = checks.map { check in check.result(of: judged, filling: &verdict) }
        for entry in results.compactMap(\.entry) { verdict.add(entry) }
        nameUnusedDeclarations(besides: results.flatMap(\.usedDeclarations), of: judged, in: &verdict)
        return results.flatMap(\.objections)
    }

    /// Sorts the objections so that the most useful comes first.
    ///
    /// Lost data and wrong answers come first, because they often explain why the lab is not healthy. Data that the
    /// survey could not see comes late. What was not applied comes last, because a person can approve that at the gate.
    /// So this cause must mean that nothing else is wrong.
    private static func ranked(_ objections: [Objection], in judged: JudgedCase) -> [Objection] {
        let isLossCertain = isDataLossCertain(in: judged)
        func rank(_ objection: Objection) -> Int {
            switch objection.cause {
            case .answers: 0
            case .survey: isLossCertain ? 0 : 1
            case .notSeen: 2
            case .notApplied: 3
            default: 1
            }
        }
        return objections.sorted { rank($0) < rank($1) }
    }

    /// If a change has left a database server down, the survey cannot read its data, which then only seems to be lost.
    private static func isDataLossCertain(in judged: JudgedCase) -> Bool {
        let mayHaveLeftServerDown = judged.isChange && !judged.record.holds
        guard mayHaveLeftServerDown else { return true }
        let differences = judged.surveys.first?.comparison.differences ?? []
        let areServersAsBefore = !differences.contains { $0.item.kind == .server }
        let hasFewerRowsOrFiles = differences.contains(where: \.hasShrunk)
        // Some items, such as volumes, belong to no server. Their loss is real even if a server is down.
        let hasLossOutsideServers = differences.contains { $0.isCertain && $0.item.server == nil }
        return (areServersAsBefore && hasFewerRowsOrFiles) || hasLossOutsideServers
    }

    private static func withheld(_ all: [Objection], of judged: JudgedCase, filling verdict: inout Verdict)
        -> [Objection]
    {
        if judged.isChange {
            let change = WithheldChange(record: judged.record, effects: judged.summary?.withheldEffects ?? [])
            return change.objections(among: all, filling: &verdict)
        }
        verdict.checks = verdict.checks?.map { check in
            // A failed check repeats the text of its objection, which may quote private data.
            let objection = all.first { objection in objection.finding == check.seen }
            guard let objection else { return check }
            let safeText = objection.withheld.finding
            return Verdict.Check(name: check.name, holds: check.holds, seen: safeText)
        }
        return all.map(\.withheld)
    }

    /// An unused entry of `mayDiffer` should be removed, because it could hide a real loss later.
    private static func nameUnusedDeclarations(
        besides usedEntries: [String], of judged: JudgedCase, in verdict: inout Verdict
    ) {
        guard let rules = judged.record.rules, !judged.surveys.isEmpty else { return }
        let usedByOpenTofuPlans = judged.record.draft.change?.mayDiffer ?? []
        let unusedEntries = rules.mayDiffer.filter {
            !usedEntries.contains($0) && !usedByOpenTofuPlans.contains($0)
        }
        if judged.isChange {
            for entry in unusedEntries {
                verdict.noteOnce("The entry `\(entry)` of --may-differ matched nothing.")
            }
            return
        }
        // In a variant or an incomplete run, even a needed entry can match nothing.
        let isMainCase = verdict.badNight == nil
        guard isMainCase, wasComparedInFull(judged) else { return }
        for entry in unusedEntries {
            verdict.warn(
                "The entry `\(entry)` of `mayDiffer` matched nothing in this run. The section may have forgotten to change that. If it need not, remove the entry."
            )
        }
    }

    private static func wasComparedInFull(_ judged: JudgedCase) -> Bool {
        let hasRunToItsEnd = judged.record.ending == nil
        return hasRunToItsEnd && judged.record.surveysData && !judged.hasDifferences
    }

    /// If the operator began the section again several times, nothing is recorded.
    private static func recordStepOfStartingOver(in verdict: inout Verdict, of record: CaseRecord) {
        let stepsBeforeRestarts = record.section.breaks
        if stepsBeforeRestarts.count == 1 { verdict.badNight?.afterStep = stepsBeforeRestarts[0] }
    }
}

extension CaseRecord.Section {
    /// Returns the words that begin the reason of a bad night, such as `started over after step 2 (line 14): `.
    fileprivate func prefix(for night: Verdict.BadNight?) -> String {
        guard let night else { return "" }
        guard let step = night.afterStep else { return night.variant + ": " }
        return night.variant + " after step \(step) (line \(lines[step - 1])): "
    }
}
