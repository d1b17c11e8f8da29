import Evidence
import Foundation
import Judges
import Machines
import Surveys

/// Measures how the base's lab behaves without a change, usually in a single sandbox, and caches the result.
struct BaseStudy: Sendable {
    /// The measurements of the base so far; each property is nil until it has been measured or found in the cache.
    private struct Known {
        var plainRuns: [QuietRun]?
        var saved: SavedData?
        var specification: Specification?
    }

    let quietRuns: QuietRuns
    private let lab: RestoredQuietLab
    private let jobs: any ScheduledJobs
    private let say: @Sendable (String) -> Void

    /// Prepares the study of the base's lab in `fixture`; nothing is measured yet.
    ///
    /// - Parameter mayReboot: Whether the quiet runs may include a reboot of the machines.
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
        if known.plainRuns == nil { try await tryMeasuringAll(&known, in: place) }
        let plainRuns =
            if let runs = known.plainRuns { runs } else { try await quietRuns.plain(in: place, say: say) }
        let specification = try await Result.ofBase {
            if let specification = known.specification { return specification }
            return try await quietRuns.specification(in: place, say: say)
        }
        return try await UnchangedLab(
            plainRuns: plainRuns, saved: savedData(known.saved, in: place), specification: specification)
    }

    /// Starts one sandbox, and adds all that can be measured in it to `known`.
    ///
    /// It only throws if the run is interrupted. After any other error, the caller measures what is still missing.
    private func tryMeasuringAll(_ known: inout Known, in place: QuietRuns.Place) async throws {
        say("running the base without the change, to see what it does by itself, answers and saves")
        do {
            try await ScratchLab.with(lab.restore(in: place), of: lab.profile) { scratch in
                try await measure(&known, in: scratch)
            }
        } catch  where !isInterrupted {
            Reporter.shared.quote("one sandbox has not shown all of the base", of: lab.title)
        }
    }

    /// Whether the whole run is being stopped, so that an error says nothing about the base.
    private var isInterrupted: Bool { Task.isCancelled || OpenSandboxes.areClosing }

    /// Measures the base in one sandbox: it makes the quiet runs, records the answers to requests, and runs the jobs.
    ///
    /// The scheduled jobs run last, because they may change the lab.
    private func measure(_ known: inout Known, in scratch: ScratchLab) async throws {
        guard let system = scratch.system as? any QuestionedSystem else { return }
        var sandbox = try await QuietSandbox(scratch, of: lab, plan: quietRuns.plainPlan)
        // Make the first quiet run, which has no reboot. `keep` stores a result in the cache.
        let firstRun = try await quietRuns.keep(sandbox.complete(quietRuns.plainPlan.stages[0]))
        // Send requests to the lab, and record its answers. Then check whether the requests have changed data.
        var specification = try await Specification(of: system, surveyedAs: sandbox.first)
        specification.leavesNoTrace = try await isUnchanged(scratch, since: firstRun, in: sandbox)

        let bootRun = try await runWithReboot(in: &sandbox)
        known.plainRuns = try await usableRuns(
            firstRun, bootRun, requestsChangedData: !specification.leavesNoTrace)
        let hasBootFailed = bootRun?.id == QuietRun.idOfFailure
        // A server may make a new key or certificate at each boot. So ask again, and drop the answers that differ.
        if bootRun != nil, !hasBootFailed { try await specification.confirm(in: system) }
        await quietRuns.keep(specification)
        known.specification = specification

        if !hasBootFailed, known.saved == nil { known.saved = try await lab.run(jobs, in: scratch) }
    }

    /// Surveys the lab again, and returns whether it is unchanged since `quietRun`.
    private func isUnchanged(_ scratch: ScratchLab, since quietRun: QuietRun, in sandbox: QuietSandbox)
        async throws -> Bool
    {
        let newSurvey = try await scratch.survey(after: sandbox.first)
        // Ignore the data that has changed by itself during the quiet run (its `churn`).
        let comparison = SurveyComparison(from: sandbox.running, to: newSurvey, churn: quietRun.churn)
        return !comparison.hasFindings
    }

    /// Makes the second quiet run, which reboots the machines; returns nil if the plan has no such run.
    ///
    /// If the run fails, the returned `QuietRun` records the error. This only throws if the program is being stopped.
    private func runWithReboot(in sandbox: inout QuietSandbox) async throws -> QuietRun? {
        guard let bootStage = quietRuns.plainPlan.stages.dropFirst().first else { return nil }
        do { return try await sandbox.complete(bootStage) } catch  where !isInterrupted {
            return QuietRun(bootStage, endedBy: error)
        }
    }

    /// Returns the base's quiet runs: `firstRun`, and the run with a reboot (`bootRun`) if there is one.
    ///
    /// A successful `bootRun` is also cached. But if test requests have changed data before it, it cannot be trusted.
    /// The result is then nil, and the caller must repeat that run.
    private func usableRuns(_ firstRun: QuietRun, _ bootRun: QuietRun?, requestsChangedData: Bool)
        async throws -> [QuietRun]?
    {
        guard let bootRun else { return [firstRun] }
        let hasBootFailed = bootRun.id == QuietRun.idOfFailure
        if hasBootFailed { return [firstRun, bootRun] }
        // Test requests were sent to the lab just before `bootRun`. If they changed data, `bootRun` wrongly shows that
        // this data changes by itself. Later cases would then miss damage to it, so the run is discarded.
        if requestsChangedData { return nil }
        return try await [firstRun, quietRuns.keep(bootRun)]
    }

    /// Returns the data that the base's scheduled jobs save, or the reason why it could not be measured.
    ///
    /// The jobs only run if `known` is nil. An error is only thrown if the run is interrupted.
    private func savedData(_ known: SavedData?, in place: QuietRuns.Place) async throws -> Result<
        SavedData, Objection
    > {
        if let known { return .success(known) }
        do {
            let saved = try await lab.savedData(by: jobs, in: place) {
                say("running the scheduled jobs without the change, to see what they save")
            }
            return .success(saved)
        } catch  where !isInterrupted {
            return .failure(
                .unproven(.backup, "it is not known what the jobs save without the change: \(error)"))
        }
    }
}
