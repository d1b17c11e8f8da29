import Boundary
import DrillManifest
package import Evidence
package import Judges
package import Machines
package import Surveys

/// A change of a project, which can be applied to the running lab of its base.
package protocol AppliedChange: Sendable {
    /// The commit with which the changed project is compared.
    var base: String { get }
    /// A few words that say what is done to apply the change.
    var summary: String { get }
    /// How long a store may go without acknowledging a write while the change is applied.
    var allowedOutage: Duration { get }
    /// How long the lab may take to become healthy.
    var settling: Duration { get }
    /// The rules by which the change is judged.
    var rules: RecoveryRules { get }
    /// The initial record of this change, to which the phases add what they observe.
    var newRecord: ChangeRecord { get }
    /// The base's drills that restore a backup of production.
    ///
    /// Each key is a drill's name. Its value is the data that the drill damages, such as paths and databases.
    var realBackupDrills: [String: Targets] { get }

    /// The files in which the change adds or lowers a memory limit.
    var filesWithLowerMemoryLimits: [String] { get }

    /// The opposite change, which restores the base's files as `git revert` would.
    var reverted: any AppliedChange { get }

    /// Runs the checks that come before a deployment to production; if one of them fails, the change is not applied.
    func review(in run: CheckRun) async throws
    /// Lets apt in the base's lab find the packages that only the changed project installs.
    func offerNewPackages(in sandbox: Sandbox, builtBy builder: CheckpointBuilder, progress: BringUp)
        async throws
    /// Applies the change as in production, and returns the changed files that could not take effect in the lab.
    ///
    /// - Parameter downloads: Whether the lab may reach the hosts that the manifest lists under `downloads`.
    func apply(in sandbox: Sandbox, downloads: Bool, progress: BringUp) async throws -> [Verdict.ChangeReport
        .UnappliedFile]
    /// Decides what is to blame for a failure: the change, or a lab that lacks something which only production has.
    func objection(to failure: ChangeFailure, base: LabSurvey?) async -> Objection
    /// The base's lab, with the probes of the changed project.
    func changedSystem(in sandbox: Sandbox) throws -> any SurveyedSystem
    /// Finds out where the lab's files came from, such as a playbook or the repository.
    ///
    /// A file's origin shows whether it is a setting or data. The result covers the files in `first`, which is the survey
    /// before the change, and also the files that the change has installed.
    func origins(of first: LabSurvey, in sandbox: Sandbox) throws -> Origins
    /// The Applications of Argo CD whose hooks the change may have shaped, and which have not been synced since.
    func applicationsWithOwedHooks(in sandbox: Sandbox) async throws -> [String]
    /// Syncs these Applications, and throws if a hook fails.
    func runHooks(of applications: [String], in sandbox: Sandbox) async throws
    /// Reads the workloads of the lab's cluster.
    func workloads(in sandbox: Sandbox) async throws -> WorkloadReading
    /// Runs a container's probe now. `place` is that of its reading.
    func trial(of probe: WorkloadReading.Probe, on place: String?, in sandbox: Sandbox) async throws
        -> WorkloadRecord.Trial
    /// Restarts some Deployments, each by its own strategy, and waits until their new pods are ready.
    func replacePods(of deployments: [String], in sandbox: Sandbox) async throws
    /// Tries a new SSH login with sudo on each machine, and returns the errors by the machine's name.
    func refusedLogins(in sandbox: Sandbox) async throws -> [String: String]
}

/// Runs each scheduled job of a lab, such as a nightly backup, and finds out which data the job saves.
package protocol ScheduledJobs: Sendable {
    /// The source code of the program that finds and starts the jobs.
    ///
    /// The jobs' results are cached. This text is part of the cache key, so that a new program does not use old results.
    var program: String { get }

    /// Runs the jobs one after another, and reports which databases and folders each job has saved.
    ///
    /// - Parameters:
    ///   - changed: The paths of the files that a change has written, by the machine's name.
    ///   - except: The ids of the jobs that are left out.
    ///   - afterEach: Is called after each job. It must return true if it has surveyed the lab. A survey reads the
    ///     databases as a backup does, and those reads must not be credited to the next job.
    func run(
        in sandbox: Sandbox, surveyedAs survey: LabSurvey, changed: [String: Set<String>],
        except: Set<String>,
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
