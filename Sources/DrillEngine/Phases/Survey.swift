import Evidence
import Judges
import Machines
import Surveys

/// Surveys the lab again, and compares it with the first survey; services that are still starting get some time.
struct Survey: Phase {
    let cause = Verdict.Cause.survey
    /// How long the lab may take to become healthy.
    let settling: Duration

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, var survey = record.survey,
            let system = lab.system as? any SurveyedSystem
        else {
            return
        }
        lab.say("comparing the lab with its state before \(record.event)")
        let began = lab.now
        let ageBeforeSurvey = lab.draft.age
        // The survey is repeated for 120 s while services may still be starting, but only for 5 s if a difference would just
        // cause a warning. `settling` may shorten that, for example if a person has already finished the recovery.
        let timeout = min(settling, .seconds(rules.areEnforced ? 120 : 5) * lab.slowdown)
        let after: LabSurvey
        let countedComparison: SurveyComparison
        var fullComparison: SurveyComparison?
        do {
            (after, countedComparison) = try await system.survey(
                untilLike: survey.before, withData: record.surveysData, within: timeout
            ) { current in
                let comparison = survey.compare(current, by: rules)
                fullComparison = comparison
                // If `profile.yml` has a `schema` below 4, the newer kinds of differences are left out here.
                return rules.counted(of: comparison)
            }
        } catch  where !rules.areEnforced && !Task.isCancelled {
            return record.note(quoting: "The lab could not be surveyed: \(error).")
        }
        if survey.readings.isEmpty { survey.seconds += lab.now - began }
        if record.surveysData { survey.reasonToRestart = countedComparison.reasonToRestart }
        // More data changes by itself in a longer time, so a quiet run must last as long as the case did. If the survey has
        // waited in vain for a service to start, that wait is not included.
        let length = countedComparison.mayPass ? ageBeforeSurvey : lab.draft.age
        survey.readings.append(.init(after, length: length, wait: lab.wait(since: began)))
        survey.readings[survey.readings.count - 1].comparison = fullComparison
        record.survey = survey
        guard lab.draft.keepsLab, record.isDrill, !countedComparison.differences.isEmpty else { return }
        // The user may want to inspect this sandbox after a failure, and a reboot would alter it. So the differences are
        // judged now, before any reboot, and not at the end of the case.
        try await AskQuietRuns().run(in: lab, &record)
        if let failure = Ruling.failedSurvey(in: record) { throw failure }
    }
}

/// Adds quiet runs to the record, which may show that the data that differs between the surveys changes by itself.
///
/// If a new quiet run is needed, the case's own sandbox may be closed to make room for it.
struct AskQuietRuns: Phase {
    let cause = Verdict.Cause.survey

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        try await lab.quietRuns?.explain(&record, in: lab.placeOfNextSandbox, say: lab.say)
    }
}

/// Tests in the base's lab whether a restart makes a service recreate the files that a change has overwritten.
///
/// Such files do not count as lost data.
struct TryRemakingFiles: Phase {
    let cause = Verdict.Cause.survey

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, !Ruling.hasFailedEarly(record),
            let base = lab.quietRuns?.lab as? RestoredQuietLab,
            let trials = record.survey?.remakeTrials(by: rules), !trials.isEmpty
        else { return }
        lab.say("trying whether a restart makes the changed files again")
        do {
            let remade = try await ScratchLab.with(base.restore(in: lab.placeOfNextSandbox), of: base.profile)
            { scratch in
                // A service may still write its files just after it has become healthy, so wait until the lab has settled.
                _ = try await scratch.system.settledSurvey(withData: false)
                var remade: Set<String> = []
                for trial in trials { try await remade.formUnion(scratch.system.remadeFiles(in: trial)) }
                return remade
            }
            record.survey?.add(remadeFiles: remade)
        } catch  where !Task.isCancelled && !OpenSandboxes.areClosing {
            record.note(
                quoting: "It could not be tried whether a restart makes the changed files again: \(error).")
        }
    }
}

extension CaseLab {
    /// Where another sandbox runs: beside the case's sandbox if that one is still needed, and otherwise in its place.
    var placeOfNextSandbox: QuietRuns.Place { draft.keepsLab ? .beside : .instead(of: system.sandbox) }

    /// Takes a quick survey of the lab's files, and saves it in the record under `moment`, such as `\.afterFault`.
    ///
    /// Such surveys later show which files were touched, for example by the fault. Nothing is read if the verdict would
    /// not use it.
    func trace(_ moment: WritableKeyPath<CaseHistory, LabSurvey>, _ record: inout CaseRecord) async {
        guard round != .second, record.rules?.areEnforced == true, record.surveysData,
            var survey = record.survey,
            let system = system as? any SurveyedSystem
        else { return }
        let began = now
        survey.history[keyPath: moment] = await system.traces(after: survey.before)
        survey.seconds += now - began
        record.survey = survey
    }
}
