import DrillLab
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

    package func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, let begun = record.survey else { return }
        let system = lab.system
        lab.say("comparing the lab with its state before \(record.event)")
        let began = lab.now
        let labAgeBeforeSurvey = lab.draft.age
        // Services may still be starting. A recovery may also bring a claim back, but a change does not.
        var announced: [String] = []
        // A wait for the shared quiet runs follows a reading, and so does not count towards its time.
        var readAt = began
        var firstSeen = (differences: [String]?.none, labAge: labAgeBeforeSurvey)
        let (after, comparison) = try await system.survey(
            untilLike: begun.before, withData: record.surveysData,
            within: min(settling, .seconds(120) * lab.slowdown), endsAtFinalLoss: record.change != nil
        ) { found in
            readAt = lab.now
            let labAge = lab.draft.age
            try await lab.addPlainRuns(to: &record)
            let comparison = (record.survey ?? begun).compare(found, by: rules)
            let differences = comparison.differences.map(\.words)
            if differences != firstSeen.differences { firstSeen = (differences, labAge) }
            let lines = record.mayQuoteBackup ? [] : differences.prefix(3)
            for line in lines where !announced.contains(line) { lab.say("this differs so far: \(line)") }
            announced += lines
            return comparison
        }
        var survey = record.survey ?? begun
        // The verdict reports how long the surveys took, up to and including the first comparison.
        let isFirstComparison = survey.readings.isEmpty
        if isFirstComparison { survey.seconds += readAt - began }
        if record.surveysData { survey.reasonToRestart = comparison.reasonToRestart }
        // More data changes by itself in a longer time, so a quiet run must last until the differences had appeared.
        // A survey that confirms them, or a wait for a service that never starts, would only make it longer.
        let secondsForQuietRun = comparison.mayPass ? labAgeBeforeSurvey : firstSeen.labAge
        var reading = SurveyRecord.Reading(after, length: secondsForQuietRun, wait: lab.wait(since: began))
        reading.comparison = comparison
        survey.readings.append(reading)
        record.survey = survey
        let hasDifferences = !comparison.differences.isEmpty
        if hasDifferences, record.isDrill { try await endIfFailed(lab, &record) }
    }

    /// A case that has failed needs no backup and no reboot, which would also alter a sandbox that the user keeps.
    private func endIfFailed(_ lab: CaseContext, _ record: inout CaseRecord) async throws {
        if lab.draft.keepsLab { try await AskQuietRuns().run(in: lab, &record) }
        if let failure = Ruling.failedSurvey(in: record) { throw failure }
        guard QuietRunNeed(of: record) != nil else { return }
        lab.say("the lab may cause this by itself, so the other checks and a quiet run follow")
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

/// Asks the quiet runs about altered rows before the slow checks, which a change that has lost data does not need.
package struct ExplainRows: Phase {
    package let cause = Verdict.Cause.survey

    package init() {}

    package func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        // Without room for a second sandbox, they are asked at the end, when this one can be closed.
        guard record.hasOtherRows, let quietRuns = lab.quietRuns, try await quietRuns.hasRoom() else {
            return
        }
        try await quietRuns.explain(&record, in: .beside, say: lab.say)
    }
}

/// Tests whether the files overwritten by a change are generated files, which do not count as lost data.
///
/// A file is generated if its service creates it again at a restart. The test runs in the base's lab.
struct TryRemakingFiles: Phase {
    let cause = Verdict.Cause.survey

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, !Ruling.hasFailedEarly(record), !record.hasFinalLoss else { return }
        // The test needs the lab without the change. The quiet runs use that lab too.
        guard let base = lab.quietRuns?.maker else { return }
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

    /// Gives a drill the quiet runs that all cases share, and waits for them if they are still being made.
    ///
    /// Nothing may be compared or judged before this, or the cache could change a verdict.
    func addPlainRuns(to record: inout CaseRecord) async throws {
        guard record.isDrill, record.survey?.plainRuns.isEmpty == true, let quietRuns else { return }
        record.survey?.plainRuns = try await quietRuns.plain(in: .beside, say: say)
    }

    /// Takes a quick survey of the lab's files, from which the verdict sees which files the fault has touched.
    func trace(_ moment: WritableKeyPath<CaseHistory, LabSurvey>, _ record: inout CaseRecord) async {
        // If the fault strikes twice, the verdict uses the surveys around the first fault. Do not overwrite them.
        guard round != .second else { return }
        guard record.surveysData, var survey = record.survey else { return }
        let began = now
        survey.history[keyPath: moment] = await system.traces(after: survey.before)
        survey.seconds += now - began
        record.survey = survey
    }
}
