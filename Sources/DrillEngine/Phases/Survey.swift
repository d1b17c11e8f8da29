import Evidence
import Judges
import Machines
import Surveys

/// Reads the whole lab again, once its services have had time to start.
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
        // The wait is short if a difference only causes a warning, or if a person has already finished the recovery.
        let timeout = min(settling, .seconds(rules.areEnforced ? 120 : 5) * lab.slowdown)
        let after: LabSurvey
        let found: SurveyComparison
        var fullComparison: SurveyComparison?
        do {
            (after, found) = try await system.survey(
                untilLike: survey.before, withData: record.surveysData, within: timeout
            ) { current in
                let comparison = survey.compare(current, by: rules)
                fullComparison = comparison
                return rules.counted(of: comparison)
            }
        } catch  where !rules.areEnforced && !Task.isCancelled {
            return record.note(quoting: "The lab could not be surveyed: \(error).")
        }
        if survey.readings.isEmpty { survey.seconds += lab.now - began }
        if record.surveysData { survey.reasonToRestart = found.reasonToRestart }
        // A quiet run must last as long as the case did, but without the wait for a service that never started.
        let length = found.mayPass ? ageBeforeSurvey : lab.draft.age
        survey.readings.append(.init(after, length: length, wait: lab.wait(since: began)))
        survey.readings[survey.readings.count - 1].comparison = fullComparison
        record.survey = survey
        guard lab.draft.keepsLab, record.isDrill, !found.differences.isEmpty else { return }
        // A lab that is kept for inspection must stay as it failed, so the survey is judged now, before any boot.
        try await AskQuietRuns().run(in: lab, &record)
        if let failure = Ruling.failedSurvey(in: record) { throw failure }
    }
}

/// Adds the quiet runs that may explain the differences; a new quiet run may replace the case's own sandbox.
struct AskQuietRuns: Phase {
    let cause = Verdict.Cause.survey

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        try await lab.quietRuns?.explain(&record, in: lab.placeOfNextSandbox, say: lab.say)
    }
}

/// Tests in the base's lab whether a service recreates the files that a change has overwritten.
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
                // A service may write its files just after it has become healthy.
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
    /// Where a further sandbox of the base runs after the phases: beside the case's sandbox, or in its place.
    var placeOfNextSandbox: QuietRuns.Place { draft.keepsLab ? .beside : .instead(of: system.sandbox) }

    /// Records the current traces of the lab's files under `moment`, if the judges will use them.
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
