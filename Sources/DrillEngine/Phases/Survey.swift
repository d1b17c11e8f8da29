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
        let length = lab.draft.age
        // A warning is not worth a long wait, and a person has said that he is done.
        let timeout = min(settling, .seconds(rules.areEnforced ? 120 : 5) * lab.slowdown)
        let (after, found): (LabSurvey, SurveyComparison)
        var all: SurveyComparison?
        do {
            (after, found) = try await system.survey(
                untilLike: survey.before, withData: record.surveysData, within: timeout
            ) {
                let comparison = survey.compare($0, by: rules)
                all = comparison
                return rules.counted(of: comparison)
            }
        } catch  where !rules.areEnforced && !Task.isCancelled {
            return record.note(quoting: "The lab could not be surveyed: \(error).")
        }
        if survey.readings.isEmpty { survey.seconds += lab.now - began }
        if record.surveysData { survey.reasonToRestart = found.reasonToRestart }
        // No quiet run repeats the wait for a service that never came.
        survey.readings.append(
            .init(after, length: found.mayPass ? length : lab.draft.age, wait: lab.wait(since: began)))
        survey.readings[survey.readings.count - 1].comparison = all
        record.survey = survey
        guard lab.draft.keepsLab, record.isDrill, !found.differences.isEmpty else { return }
        // Whoever keeps the lab wants to see it as it has failed, and not after a boot.
        try await AskQuietRuns().run(in: lab, &record)
        if let failure = Ruling.failedSurvey(in: record) { throw failure }
    }
}

/// Adds the quiet runs that may explain what differs; a new one takes the place of the case's own sandbox.
struct AskQuietRuns: Phase {
    let cause = Verdict.Cause.survey

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        try await lab.quietRuns?.explain(&record, in: lab.placeOfNextSandbox, say: lab.say)
    }
}

/// Tries in the base's lab whether the files that a change has overwritten are made again by their service.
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
    /// Where a sandbox of the base gets its room once the phases are over.
    var placeOfNextSandbox: QuietRuns.Place { draft.keepsLab ? .beside : .instead(of: system.sandbox) }

    /// Records the traces of the lab's files as they are now, if anything will be made of them.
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
