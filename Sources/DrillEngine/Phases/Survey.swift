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
        /// The comparison with only those differences that count for the verdict.
        ///
        /// With `schema: 4` or higher in `profile.yml`, more kinds of difference count than with a lower number.
        let counted: SurveyComparison
    }

    /// Surveys the lab again, and records how it differs from the first survey.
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
        // The verdict reports how long the surveys took. Later surveys, such as the one after a reboot, do not count.
        if survey.readings.isEmpty { survey.seconds += lab.now - began }
        if record.surveysData { survey.reasonToRestart = compared.counted.reasonToRestart }
        survey.readings.append(reading(of: compared, since: began, ageBeforeSurvey: ageBeforeSurvey, in: lab))
        record.survey = survey
        if !compared.counted.differences.isEmpty { try await judgeEarlyIfLabIsKept(lab, &record) }
    }

    /// Repeats the survey until it matches the first one or the time is over, and returns the last comparison.
    private func compare(
        _ system: any SurveyedSystem, with survey: SurveyRecord, by rules: RecoveryRules, withData: Bool,
        in lab: CaseLab
    ) async throws -> Compared {
        // Services get 120 s to start. They get only 5 s if differences cannot fail the case. The wait is never longer
        // than `settling`, the time that the lab has to become healthy.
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

    /// Returns the entry that the case's record keeps for a survey.
    ///
    /// The entry's `length` says how long the sandbox has run. A quiet run must run equally long, because more data
    /// changes by itself in a longer time.
    private func reading(of compared: Compared, since began: Double, ageBeforeSurvey: Double, in lab: CaseLab)
        -> SurveyRecord.Reading
    {
        // If the survey has waited for a service that did not start, that waiting time is not added to `length`.
        let gaveUpWaiting = compared.counted.mayPass
        let length = gaveUpWaiting ? ageBeforeSurvey : lab.draft.age
        var reading = SurveyRecord.Reading(compared.after, length: length, wait: lab.wait(since: began))
        reading.comparison = compared.full
        return reading
    }

    /// Judges the survey at once if the sandbox is kept for inspection.
    ///
    /// A failed case then stops before the reboot, which would alter the sandbox.
    private func judgeEarlyIfLabIsKept(_ lab: CaseLab, _ record: inout CaseRecord) async throws {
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

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        try await lab.quietRuns?.explain(&record, in: lab.placeOfNextSandbox, say: lab.say)
    }
}

/// Tests whether the files overwritten by a change are generated files, which do not count as lost data.
///
/// A file is generated if its service creates it again at a restart. The test runs in the base's lab.
struct TryRemakingFiles: Phase {
    let cause = Verdict.Cause.survey

    /// Records which overwritten files a service creates again when it restarts.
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
    /// How a new sandbox gets room on the host.
    ///
    /// It usually replaces this case's sandbox. If the user wants to keep the case's sandbox, both run side by side.
    var placeOfNextSandbox: QuietRuns.Place { draft.keepsLab ? .beside : .instead(of: system.sandbox) }

    /// Takes a quick survey of the lab's files, and saves it in the record under `moment`, such as `\.afterFault`.
    ///
    /// The verdict compares these surveys, for example to see which files the fault has touched.
    func trace(_ moment: WritableKeyPath<CaseHistory, LabSurvey>, _ record: inout CaseRecord) async {
        // In a second round, the fault strikes again, or a change is applied to restored data.
        guard round != .second else { return }
        let verdictJudgesData = record.rules?.areEnforced == true && record.surveysData
        guard verdictJudgesData, var survey = record.survey, let system = system as? any SurveyedSystem
        else { return }
        let began = now
        survey.history[keyPath: moment] = await system.traces(after: survey.before)
        survey.seconds += now - began
        record.survey = survey
    }
}
