import Evidence
import Foundation
import Judges
import Machines
import Surveys

/// Measures how the base's lab behaves without a change, usually in a single sandbox, and caches the result.
struct BaseStudy: Sendable {
    /// The measurements of the base that are available so far; nil means that one is still missing.
    private struct Known {
        var plainRuns: [QuietRun]?
        var saved: SavedData?
        var specification: Specification?
    }

    let quietRuns: QuietRuns
    private let lab: RestoredQuietLab
    private let jobs: any ScheduledJobs
    private let say: @Sendable (String) -> Void

    init(of fixture: DrillFixture, jobs: any ScheduledJobs, mayReboot: Bool, label: CaseLabel) throws {
        guard let profile = fixture.environment.profile as? any SurveyedProfile else {
            throw DrillError("a change can only be applied to a profile with a manifest")
        }
        self.jobs = jobs
        say = { label.say("\(label.title): \($0)") }
        lab = RestoredQuietLab(fixture: fixture, profile: profile, title: label.title, jobs: jobs)
        quietRuns = QuietRuns(
            lab: lab, cache: fixture.environment.cache, shared: fixture.plainQuietRuns, mayReboot: mayReboot)
    }

    /// Returns the base's quiet runs, its answers to clients' requests, and the data that its jobs save.
    ///
    /// Each of the three comes from the cache if possible. If the quiet runs are not cached, one sandbox tries to
    /// measure all three. Whatever is still missing after that is measured in a sandbox of its own.
    func result(in place: QuietRuns.Place) async throws -> UnchangedLab {
        var known = try await Known(
            plainRuns: quietRuns.cachedPlainRuns(), saved: lab.cachedData(savedBy: jobs),
            specification: quietRuns.cachedSpecification())
        if known.plainRuns == nil {
            say("running the base without the change, to see what it does by itself, answers and saves")
            do {
                try await ScratchLab.with(lab.restore(in: place), of: lab.profile) { scratch in
                    try await measure(&known, in: scratch)
                }
            } catch  where !Task.isCancelled && !OpenSandboxes.areClosing {
                // The error is not final: each measurement that is still missing is tried again below.
                Reporter.shared.quote("one sandbox has not shown all of the base", of: lab.title)
            }
        }
        let plainRuns =
            if let runs = known.plainRuns { runs } else { try await quietRuns.plain(in: place, say: say) }
        let specification = try await Result.ofBase {
            if let specification = known.specification { return specification }
            return try await quietRuns.specification(in: place, say: say)
        }
        return try await UnchangedLab(
            plainRuns: plainRuns, saved: savedData(known.saved, in: place), specification: specification)
    }

    /// Measures the base in one sandbox: it makes the quiet runs, records the answers to requests, and runs the jobs.
    ///
    /// The scheduled jobs run last, because they may change the lab, and that must not affect the other measurements.
    private func measure(_ known: inout Known, in scratch: ScratchLab) async throws {
        guard let system = scratch.system as? any QuestionedSystem else { return }
        let stages = quietRuns.plainPlan.stages
        var sandbox = try await QuietSandbox(scratch, of: lab, plan: quietRuns.plainPlan)
        let firstRun = try await quietRuns.keep(sandbox.complete(stages[0]))

        var specification = try await Specification(of: system, surveyedAs: sandbox.first)
        let surveyAfterRequests = try await scratch.survey(after: sandbox.first)
        specification.leavesNoTrace = !SurveyComparison(
            from: sandbox.running, to: surveyAfterRequests, churn: firstRun.churn
        ).hasFindings

        var hasBooted = true
        if let bootStage = stages.dropFirst().first {
            let bootRun = try await recordingFailure(bootStage) { try await sandbox.complete(bootStage) }
            hasBooted = bootRun.id != QuietRun.idOfFailure
            // Quiet runs are cached, and later cases excuse all data that changes in them. So the run with the boot is
            // dropped if the requests above have changed data. Otherwise that data would seem to change by itself.
            if !hasBooted {
                known.plainRuns = [firstRun, bootRun]
            } else if specification.leavesNoTrace {
                known.plainRuns = try await [firstRun, quietRuns.keep(bootRun)]
            }
            // A server may make a new key or certificate at each boot. So ask again, and drop the answers that differ.
            if hasBooted { try await specification.confirm(in: system) }
        } else {
            known.plainRuns = [firstRun]
        }
        await quietRuns.keep(specification)
        known.specification = specification
        if hasBooted, known.saved == nil { known.saved = try await lab.run(jobs, in: scratch) }
    }

    /// Runs one stage of a quiet run; an error becomes a failed `QuietRun`, unless the whole run is being interrupted.
    private func recordingFailure(_ stage: QuietRun.Plan, _ body: () async throws -> QuietRun) async throws
        -> QuietRun
    {
        do { return try await body() } catch  where !Task.isCancelled && !OpenSandboxes.areClosing {
            return QuietRun(stage, endedBy: error)
        }
    }

    private func savedData(_ known: SavedData?, in place: QuietRuns.Place) async throws -> Result<
        SavedData, Objection
    > {
        if let known { return .success(known) }
        do {
            let saved = try await lab.savedData(by: jobs, in: place) {
                say("running the scheduled jobs without the change, to see what they save")
            }
            return .success(saved)
        } catch  where !Task.isCancelled && !OpenSandboxes.areClosing {
            return .failure(
                .unproven(.backup, "it is not known what the jobs save without the change: \(error)"))
        }
    }
}
