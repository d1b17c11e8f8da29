import Boundary
import DrillManifest
package import Evidence
package import Judges
package import Machines
package import Surveys

/// A change of a project, which can be applied to the running lab of its base.
package protocol AppliedChange: Sendable {
    /// The commit that it is compared with.
    var base: String { get }
    /// What applying it does, in a few words.
    var summary: String { get }
    /// How long a store may go without acknowledging a write while it is applied.
    var allowedOutage: Duration { get }
    /// How long the lab may take to become healthy.
    var settling: Duration { get }
    /// What it is judged by.
    var rules: RecoveryRules { get }
    /// Its part of the record before anything is done.
    var newRecord: ChangeRecord { get }

    /// The files in which it adds or lowers a memory limit.
    var filesWithLowerMemoryLimits: [String] { get }

    /// Checks what production would check before it applies anything.
    func review(in run: CheckRun) async throws
    /// Applies it the way production would, and returns the files that could not take effect.
    func apply(in sandbox: Sandbox, progress: BringUp) async throws -> [Verdict.Change.UnappliedFile]
    /// The base's lab, with the probes of the changed project.
    func changedSystem(in sandbox: Sandbox) throws -> any SurveyedSystem
    /// Where the things of the first survey have come from, and what it has installed since.
    func origins(of first: LabSurvey, in sandbox: Sandbox) throws -> Origins
    /// The error of each machine that refuses a new SSH login with sudo.
    func refusedLogins(in sandbox: Sandbox) async throws -> [String: String]
}

/// Runs each job that is scheduled in a lab, and sees what it saves.
package protocol ScheduledJobs: Sendable {
    /// - Parameter changed: The files that a change has written, by their machines.
    func run(
        in sandbox: Sandbox, surveyedAs survey: LabSurvey, changed: [String: Set<String>],
        say: @Sendable (String) -> Void
    ) async throws -> SavedData
}

extension DrillEnvironment {
    /// Applies this project's change to the lab of its base while clients write, and writes the verdict.
    ///
    /// The evidence is this project's, and is bound to its files.
    ///
    /// - Throws: An error if the base's lab could not be built or restored.
    package func apply(
        _ change: some AppliedChange, to base: DrillEnvironment, jobs: any ScheduledJobs,
        in run: CurrentRun = .on(.verdicts)
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        let commit = await Commit(of: checkout)
        var fixture = try await base.prepare()
        fixture.subject = self
        fixture.preparedAt = commit
        let label = CaseLabel(
            .apply, drill: Verdict.applySuite, name: "the change", base: change.base, say: say)
        let unchanged = try await UnchangedLab(
            fixture, jobs: jobs, mayReboot: change.rules.skipRestart == nil, label: label)
        let keepsLab = fixture.holdsFailedLabs(of: run)
        return try await fixture.inFreshLab(label, in: run) { sandbox, draft in
            var draft = draft
            draft.keepsLab = keepsLab
            return try await CheckRun.run(
                label, on: base.profile.system(in: sandbox), draft: draft, quietRuns: unchanged.quietRuns,
                recordings: settings.recordings
            ) { checks in
                try await change.review(in: checks)
                guard await checks.holds else { return await checks.note("Nothing was applied.") }
                try await checks.run(SurveyBase(change: change, saved: unchanged.saved), StartClients())
                let changed = try change.changedSystem(in: sandbox)
                // What was restarted must run for 30 s, and the survey and the login are done in that time.
                try await checks.run(
                    on: changed, Apply(change: change, timings: timings), SurveyChange(change: change),
                    LogIn(change: change), KeepRunning(change: change))
                guard await checks.holds else { return }
                try await checks.run(ReadBack())
                guard await checks.holds else { return }
                try await checks.run(on: changed, RunJobs(jobs: jobs), RebootOrSurvey(change: change))
            }
        }
    }
}
