import Evidence
import Judges
import Machines
import Surveys

/// Surveys the lab again, and compares it with the first survey; services that are still starting get some time.
struct Survey: Phase {
    let cause = Verdict.Cause.survey
    /// How long the lab may take to become healthy.
    let settling: Duration

    /// A new survey, compared with the first one.
    private struct Compared {
        let after: LabSurvey
        /// The comparison with all differences.
        let full: SurveyComparison?
        /// The comparison that is judged; if `profile.yml` has a `schema` below 4, it lacks newer kinds of differences.
        let counted: SurveyComparison
    }

    /// Surveys the lab, and adds the survey and its comparison with the first survey to the record.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, var survey = record.survey,
            let system = lab.system as? any SurveyedSystem
        else { return }
        lab.say("comparing the lab with its state before \(record.event)")
        let began = lab.now
        let ageBeforeSurvey = lab.draft.age
        let compared: Compared
        do {
            compared = try await compare(
                system, with: survey, by: rules, withData: record.surveysData, in: lab)
        } catch  where !rules.areEnforced && !Task.isCancelled {
            return record.note(quoting: "The lab could not be surveyed: \(error).")
        }
        if survey.readings.isEmpty { survey.seconds += lab.now - began }
        if record.surveysData { survey.reasonToRestart = compared.counted.reasonToRestart }
        survey.readings.append(reading(of: compared, since: began, ageBeforeSurvey: ageBeforeSurvey, in: lab))
        record.survey = survey
        if !compared.counted.differences.isEmpty { try await judgeEarlyIfLabIsKept(lab, &record) }
    }

    /// Surveys the lab until it is like the first survey or the time is over, and returns the last comparison.
    ///
    /// Services get 120 s to start, but only 5 s if a difference would just cause a warning. `settling` may shorten that,
    /// for example if a person has already finished the recovery.
    private func compare(
        _ system: any SurveyedSystem, with survey: SurveyRecord, by rules: RecoveryRules, withData: Bool,
        in lab: CaseLab
    ) async throws -> Compared {
        let timeout = min(settling, .seconds(rules.areEnforced ? 120 : 5) * lab.slowdown)
        var full: SurveyComparison?
        let (after, counted) = try await system.survey(
            untilLike: survey.before, withData: withData, within: timeout
        ) { current in
            let comparison = survey.compare(current, by: rules)
            full = comparison
            return rules.counted(of: comparison)
        }
        return Compared(after: after, full: full, counted: counted)
    }

    /// Returns the record's entry for a survey, which also says how long a quiet run must last to explain it.
    ///
    /// More data changes by itself in a longer time, so a quiet run must last as long as the case has used its sandbox.
    /// That time is the sandbox's age. A wait for a service that has never started is not included.
    private func reading(of compared: Compared, since began: Double, ageBeforeSurvey: Double, in lab: CaseLab)
        -> SurveyRecord.Reading
    {
        let hasWaitedInVain = compared.counted.mayPass
        let length = hasWaitedInVain ? ageBeforeSurvey : lab.draft.age
        var reading = SurveyRecord.Reading(compared.after, length: length, wait: lab.wait(since: began))
        reading.comparison = compared.full
        return reading
    }

    /// Judges a drill's survey now, and not at the end of the case, if the sandbox is kept after the verdict.
    ///
    /// The user may want to inspect that sandbox after a failure, and a reboot would alter it.
    private func judgeEarlyIfLabIsKept(_ lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard lab.draft.keepsLab, record.isDrill else { return }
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

    /// Records which of the overwritten files a service creates again when it restarts; those are not lost data.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, !Ruling.hasFailedEarly(record),
            let base = lab.quietRuns?.lab as? RestoredQuietLab,
            let trials = record.survey?.remakeTrials(by: rules), !trials.isEmpty
        else { return }
        lab.say("trying whether a restart makes the changed files again")
        do {
            let remade = try await remadeFiles(in: trials, of: base, at: lab.placeOfNextSandbox)
            record.survey?.add(remadeFiles: remade)
        } catch  where !Task.isCancelled && !OpenSandboxes.areClosing {
            record.note(
                quoting: "It could not be tried whether a restart makes the changed files again: \(error).")
        }
    }

    /// Runs the trials in a new sandbox of the base, and returns the ids of the files that were created again.
    ///
    /// Each trial stops a service, deletes some of its files, and starts the service again.
    private func remadeFiles(in trials: [RemakeTrial], of base: RestoredQuietLab, at place: QuietRuns.Place)
        async throws -> Set<String>
    {
        try await ScratchLab.with(base.restore(in: place), of: base.profile) { scratch in
            // A service may still write its files just after it has become healthy, so wait until the lab has settled.
            _ = try await scratch.system.settledSurvey(withData: false)
            var remade: Set<String> = []
            for trial in trials { try await remade.formUnion(scratch.system.remadeFiles(in: trial)) }
            return remade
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
        let verdictUsesTrace = round != .second && record.rules?.areEnforced == true && record.surveysData
        guard verdictUsesTrace, var survey = record.survey, let system = system as? any SurveyedSystem
        else { return }
        let began = now
        survey.history[keyPath: moment] = await system.traces(after: survey.before)
        survey.seconds += now - began
        record.survey = survey
    }
}
