import DrillManifest
package import Evidence
package import Judges
import Machines
import Surveys

/// Surveys the lab again, and compares it with the first survey; services that are still starting get some time.
package struct Survey: Phase {
    package let cause = Verdict.Cause.survey
    /// How long the lab may take to become healthy.
    let settling: Duration

    package init(settling: Duration) { self.settling = settling }

    private struct Compared {
        let after: LabSurvey
        let full: SurveyComparison?
        /// The comparison with only those differences that count for the verdict.
        let forVerdict: SurveyComparison
    }

    package func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, var survey = record.survey,
            let system = lab.system.surveyed
        else { return }
        lab.say("comparing the lab with its state before \(record.event)")
        let began = lab.now
        let labAgeBeforeSurvey = lab.draft.age
        let canFailCase = rules.schema.judgesBySurvey
        let compared: Compared
        do {
            compared = try await compare(
                system, with: survey, by: rules, of: record, in: lab)
        } catch  where !canFailCase && !Task.isCancelled {
            return record.note(quoting: "The lab could not be surveyed: \(error).")
        }
        // The verdict reports how long the surveys took, up to and including the first comparison.
        let isFirstComparison = survey.readings.isEmpty
        if isFirstComparison { survey.seconds += lab.now - began }
        if record.surveysData { survey.reasonToRestart = compared.forVerdict.reasonToRestart }
        let entry = reading(of: compared, since: began, labAgeBeforeSurvey: labAgeBeforeSurvey, in: lab)
        survey.readings.append(entry)
        record.survey = survey
        let hasDifferences = !compared.forVerdict.differences.isEmpty
        if hasDifferences { try await judgeNowIfUserKeepsSandbox(lab, &record) }
    }

    private func compare(
        _ system: any SurveyedSystem, with survey: SurveyRecord, by rules: RecoveryRules,
        of record: CaseRecord,
        in lab: CaseContext
    ) async throws -> Compared {
        // Services may still be starting, but a difference that is only a warning is not worth a long wait.
        let timeToStart: Duration = .seconds(rules.schema.judgesBySurvey ? 120 : 5)
        let timeout = min(settling, timeToStart * lab.slowdown)
        var full: SurveyComparison?
        // A recovery may still bring a claim back, but a change does not.
        let (after, forVerdict) = try await system.survey(
            untilLike: survey.before, withData: record.surveysData, within: timeout,
            endsAtLostClaim: record.change?.schema.judgesChangesBySurvey == true
        ) { current in
            let comparison = survey.compare(current, by: rules)
            full = comparison
            return rules.counted(of: comparison)
        }
        return Compared(after: after, full: full, forVerdict: forVerdict)
    }

    private func reading(
        of compared: Compared, since began: Double, labAgeBeforeSurvey: Double, in lab: CaseContext
    ) -> SurveyRecord.Reading {
        // If a temporary problem is left, such as a starting service, the survey's wait for it has timed out.
        let hasTemporaryProblem = compared.forVerdict.mayPass
        // A quiet run must last as long as the lab has run, because more data changes by itself in a longer time.
        // A wait that timed out is left out, so that it does not make the quiet run minutes longer.
        let secondsForQuietRun = hasTemporaryProblem ? labAgeBeforeSurvey : lab.draft.age
        var reading = SurveyRecord.Reading(
            compared.after, length: secondsForQuietRun, wait: lab.wait(since: began))
        reading.comparison = compared.full
        return reading
    }

    /// A failed case must stop before the reboot, which would alter the sandbox that the user wants to inspect.
    private func judgeNowIfUserKeepsSandbox(_ lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard lab.draft.keepsLab, record.isDrill else { return }
        try await AskQuietRuns().run(in: lab, &record)
        if let failure = Ruling.failedSurvey(in: record) { throw failure }
    }
}

/// Uses quiet runs to find out whether the differences between the surveys also appear without a fault.
///
/// The case's sandbox may be closed to make room for a new quiet run.
struct AskQuietRuns: Phase {
    let cause = Verdict.Cause.survey

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        try await lab.quietRuns?.explain(&record, in: lab.placeOfNextSandbox, say: lab.say)
    }
}

/// Tests whether the files overwritten by a change are generated files, which do not count as lost data.
///
/// A file is generated if its service creates it again at a restart. The test runs in the base's lab.
struct TryRemakingFiles: Phase {
    let cause = Verdict.Cause.survey

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, !Ruling.hasFailedEarly(record), !record.hasLostClaim else { return }
        // The test needs the lab without the change. The quiet runs use that lab too.
        guard let base = lab.quietRuns?.lab as? QuietRunMaker else { return }
        guard let trials = record.survey?.remakeTrials(by: rules), !trials.isEmpty else { return }
        lab.say("trying whether a restart makes the changed files again")
        do {
            let remade = try await remadeFiles(in: trials, of: base, at: lab.placeOfNextSandbox)
            record.survey?.add(remadeFiles: remade)
        } catch  where !Task.isCancelled && !OpenSandboxes.areClosing {
            record.note(
                quoting: "It could not be tried whether a restart makes the changed files again: \(error).")
        }
    }

    private func remadeFiles(in trials: [RemakeTrial], of base: QuietRunMaker, at place: QuietRuns.Place)
        async throws -> Set<String>
    {
        try await ScratchSandbox.with(base.restore(in: place), of: base.profile) { scratch in
            // A service may still write its files just after it has become healthy, so wait until the lab has settled.
            _ = try await scratch.system.settledSurvey(withData: false)
            var remade: Set<String> = []
            for trial in trials { try await remade.formUnion(scratch.system.remadeFiles(in: trial)) }
            return remade
        }
    }
}

extension CaseContext {
    var placeOfNextSandbox: QuietRuns.Place { draft.keepsLab ? .beside : .instead(of: system.sandbox) }

    /// Takes a quick survey of the lab's files, from which the verdict sees which files the fault has touched.
    func trace(_ moment: WritableKeyPath<CaseHistory, LabSurvey>, _ record: inout CaseRecord) async {
        // If the fault strikes twice, the verdict uses the surveys around the first fault. Do not overwrite them.
        guard round != .second else { return }
        let verdictJudgesData = record.rules?.schema.judgesBySurvey == true && record.surveysData
        guard verdictJudgesData, var survey = record.survey, let system = system.surveyed
        else { return }
        let began = now
        survey.history[keyPath: moment] = await system.traces(after: survey.before)
        survey.seconds += now - began
        record.survey = survey
    }
}
