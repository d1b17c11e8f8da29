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
    /// How long a store may go without acknowledging a write while the change is applied.
    var allowedOutage: Duration { get }
    /// How long the lab may take to become healthy.
    var settling: Duration { get }
    /// The rules by which the change is judged.
    var rules: RecoveryRules { get }
    /// The change's part of the record, in its initial state.
    var newRecord: ChangeRecord { get }
    /// The base's drills with real backups, each with what its fault names.
    var realBackupDrills: [String: Targets] { get }

    /// The files in which it adds or lowers a memory limit.
    var filesWithLowerMemoryLimits: [String] { get }

    /// The opposite change, which restores the base's files as `git revert` would.
    var reverted: any AppliedChange { get }

    /// Checks what production would check before it applies anything.
    func review(in run: CheckRun) async throws
    /// Lets apt in the base's lab find the packages that only the changed project installs.
    func offerNewPackages(in sandbox: Sandbox, builtBy builder: CheckpointBuilder, progress: BringUp)
        async throws
    /// Applies it the way production would, and returns the files that could not take effect.
    ///
    /// - Parameter downloads: Whether it may reach the hosts under `downloads`.
    func apply(in sandbox: Sandbox, downloads: Bool, progress: BringUp) async throws -> [Verdict.ChangeReport
        .UnappliedFile]
    /// Decides whether the change caused a failure, or the lab lacks something that only production has.
    func objection(to failure: ChangeFailure, base: LabSurvey?) async -> Objection
    /// The base's lab, with the probes of the changed project.
    func changedSystem(in sandbox: Sandbox) throws -> any SurveyedSystem
    /// Finds the origin of each item of the first survey, and the things that the change has installed since.
    func origins(of first: LabSurvey, in sandbox: Sandbox) throws -> Origins
    /// The error of each machine that refuses a new SSH login with sudo.
    func refusedLogins(in sandbox: Sandbox) async throws -> [String: String]
}

/// Runs each job that is scheduled in a lab, and sees what it saves.
package protocol ScheduledJobs: Sendable {
    /// The text of what finds and starts the jobs, for the key of a cached answer.
    var program: String { get }

    /// - Parameters:
    ///   - changed: The files that a change has written, by their machines.
    ///   - afterEach: Is called before the next job starts, and returns whether it has read the lab.
    func run(
        in sandbox: Sandbox, surveyedAs survey: LabSurvey, changed: [String: Set<String>],
        afterEach: (@Sendable (EndedJob) async -> Bool)?, say: @Sendable (String) -> Void
    ) async throws -> SavedData
}

/// A scheduled job that has just run.
package struct EndedJob: Sendable {
    let id: String
    /// The id of the job that runs next; nil after the last one.
    let next: String?
    let readsChangedFile: Bool

    package init(id: String, next: String?, readsChangedFile: Bool) {
        self.id = id
        self.next = next
        self.readsChangedFile = readsChangedFile
    }
}
