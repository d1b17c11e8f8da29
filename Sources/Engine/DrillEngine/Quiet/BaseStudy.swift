import DrillLab
import Evidence
import Foundation
import Judges
import Machines
import Surveys

/// Measures how the base's lab behaves without a change, usually in a single sandbox, and caches the result.
package struct BaseStudy: Sendable {
    /// The measurements of the base so far; each property is nil until it has been measured or found in the cache.
    private struct Measurements {
        var quietRuns: [QuietRun]?
        var savedByJobs: SavedData?
        var answers: Specification?
        var visit: Result<BaseVisit?, Objection>?
    }

    package let quietRuns: QuietRuns
    private let lab: QuietRunMaker

    private let say: @Sendable (String) -> Void
    /// Whether nobody waits for the study, so that its quiet run may go on for the changes that fail.
    package var isInAdvance = false

    package init(of fixture: DrillFixture, label: CaseLabel) {
        let mayReboot = fixture.environment.profile.skipRestart == nil
        say = { label.say("\(label.title): \($0)") }
        lab = QuietRunMaker(fixture: fixture, title: label.title, startsJobs: true)
        quietRuns = QuietRuns(
            lab: lab, cache: fixture.environment.cache, shared: fixture.plainQuietRuns, mayReboot: mayReboot)
    }

    /// Returns the base's quiet runs, its answers to clients' requests, and the data that its scheduled jobs save.
    ///
    /// If another process studies the same base, this waits for it, and then finds its results in the cache.
    package func result(in place: QuietRuns.Place) async throws -> BaseMeasurements {
        try await lab.fixture.environment.runs.inTurn("study-\(quietRuns.keyOfLogins().digest.prefix(16))") {
            say("waiting for the study of the base, which has begun in the background")
        } _: {
            try await measurements(in: place)
        }
    }

    private func measurements(in place: QuietRuns.Place) async throws -> BaseMeasurements {
        var known = try await Measurements(
            quietRuns: quietRuns.cachedPlainRuns(), savedByJobs: lab.cachedSavedData(),
            answers: quietRuns.cachedSpecification())
        // If the quiet runs are not cached, they need a sandbox. To save time, measure the rest there too.
        if known.quietRuns == nil { try await tryMeasuringAll(&known, in: place) }

        let plainRuns =
            if let runs = known.quietRuns { runs } else { try await quietRuns.plain(in: place, say: say) }
        let answers = try await Result.catchingAsUnproven {
            if let knownAnswers = known.answers { return knownAnswers }
            return try await quietRuns.specification(in: place, say: say)
        }
        let saved = try await savedData(known.savedByJobs, in: place)
        let visit = try await Result<BaseVisit?, Objection>.catchingAsUnproven {
            // The questions report why the base could not be asked.
            guard case .success(let pages) = answers else { return nil }
            if let visit = known.visit { return try visit.get() }
            return try await quietRuns.visit(beginningWith: pages.answers, in: place, say: say)
        }
        return BaseMeasurements(plainRuns: plainRuns, saved: saved, specification: answers, visit: visit)
    }

    /// Starts a sandbox of the base, and tries to take all the measurements of `known` in that one sandbox.
    ///
    /// If a measurement fails, the earlier results stay in `known`, and the caller measures the rest. An error is only
    /// thrown if the program is being stopped.
    private func tryMeasuringAll(_ known: inout Measurements, in place: QuietRuns.Place) async throws {
        say("running the base without the change, to see what it does by itself, answers and saves")
        do {
            try await ScratchSandbox.with(lab.restore(in: place), of: lab.profile) { baseLab in
                try await measure(&known, in: baseLab)
            }
        } catch  where !isInterrupted {
            Reporter.shared.quote("one sandbox has not shown all of the base", of: lab.title)
        }
    }

    private var isInterrupted: Bool { Task.isCancelled || OpenSandboxes.areClosing }

    /// Stores each result in `known` and in the cache.
    private func measure(_ known: inout Measurements, in baseLab: ScratchSandbox) async throws {
        let system = baseLab.system

        // 1. Make a quiet run without a reboot.
        var quietRunner = try await QuietSandbox(baseLab, of: lab, plan: quietRuns.plainPlan)
        let planWithoutReboot = quietRuns.plainPlan.stages[0]
        let firstRun = try await quietRuns.keep(quietRunner.complete(planWithoutReboot))

        // 2. Send the requests that a client would send, and record the answers.
        var answers = try await Specification(of: system, surveyedAs: quietRunner.first)
        answers.leavesNoTrace = try await isUnchanged(baseLab, since: firstRun, madeBy: quietRunner)

        // 3. Make a quiet run with a reboot.
        let bootRun = try await runWithReboot(in: &quietRunner)
        known.quietRuns = try await acceptedRuns(
            firstRun, bootRun, wasDataChangedBetweenRuns: !answers.leavesNoTrace)
        let hasBootFailed = bootRun?.id == QuietRun.idOfFailure

        // 4. A server may make a new key or certificate at each boot. So ask again, and drop the answers that differ.
        if bootRun != nil, !hasBootFailed { try await answers.confirm(in: system) }
        await quietRuns.keep(answers)
        known.answers = answers

        if isInAdvance, !hasBootFailed, answers.leavesNoTrace {
            for stage in quietRuns.preparedPlan.stages where stage.seconds > 0 {
                _ = try await quietRuns.keep(quietRunner.complete(stage))
            }
        }

        // 5. Run the scheduled jobs. They come late, because they may change the lab.
        if !hasBootFailed, known.savedByJobs == nil {
            known.savedByJobs = try await lab.runJobs(in: baseLab)
        }

        // 6. Visit the apps. That may change any data, so it comes last.
        guard !hasBootFailed else { return }
        known.visit = try await .catchingAsUnproven {
            try await quietRuns.visit(baseLab, beginningWith: answers.answers)
        }
    }

    private func isUnchanged(
        _ baseLab: ScratchSandbox, since quietRun: QuietRun, madeBy quietRunner: QuietSandbox
    ) async throws -> Bool {
        let surveyAtStartOfRun = quietRunner.first
        let surveyAtEndOfRun = quietRunner.running
        let newSurvey = try await baseLab.survey(after: surveyAtStartOfRun)
        let comparison = SurveyComparison(from: surveyAtEndOfRun, to: newSurvey, churn: quietRun.churn)
        return !comparison.hasFindings
    }

    /// Makes a quiet run that reboots the machines; returns nil if the plan allows no reboot.
    ///
    /// If the run fails, the returned `QuietRun` records the error. This only throws if the program is being stopped.
    private func runWithReboot(in sandbox: inout QuietSandbox) async throws -> QuietRun? {
        // The plan has one stage for each quiet run: first one without a reboot, and then perhaps one with a reboot.
        guard let bootStage = quietRuns.plainPlan.stages.dropFirst().first else { return nil }
        do { return try await sandbox.complete(bootStage) } catch  where !isInterrupted {
            return QuietRun(bootStage, endedBy: error)
        }
    }

    /// Returns the quiet runs of one sandbox, and caches a good `bootRun`; nil if that run is misleading and must be
    /// repeated.
    private func acceptedRuns(_ firstRun: QuietRun, _ bootRun: QuietRun?, wasDataChangedBetweenRuns: Bool)
        async throws -> [QuietRun]?
    {
        guard let bootRun else { return [firstRun] }
        // A failed run contains only its error and no measurement, so it cannot mislead.
        let hasBootFailed = bootRun.id == QuietRun.idOfFailure
        if hasBootFailed { return [firstRun, bootRun] }
        // A quiet run assumes that every change since the sandbox's first survey has happened by itself. If we have
        // changed data ourselves, that is wrong, and later cases would ignore damage to this data.
        if wasDataChangedBetweenRuns { return nil }
        return try await [firstRun, quietRuns.keep(bootRun)]
    }

    /// Runs the jobs if `known` is nil; an error is only thrown if the run is interrupted.
    private func savedData(_ known: SavedData?, in place: QuietRuns.Place) async throws -> Result<
        SavedData, Objection
    > {
        if let known { return .success(known) }
        do {
            let saved = try await lab.savedData(in: place) {
                say("running the scheduled jobs without the change, to see what they save")
            }
            return .success(saved)
        } catch  where !isInterrupted {
            return .failure(
                .unproven(.backup, "it is not known what the jobs save without the change: \(error)"))
        }
    }
}
