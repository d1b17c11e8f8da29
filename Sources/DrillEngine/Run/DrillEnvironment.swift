public import DrillManifest
public import Evidence
public import Machines
import Runbooks

/// Everything that a drill needs from this host: the project, one profile, its provider and the caches.
public struct DrillEnvironment: Sendable {
    /// The project that the drills run from.
    public let checkout: Checkout
    /// The lab.
    public let profile: any Profile
    /// The provider that creates the lab's machines.
    public let provider: any Provider
    /// Where image, provisioned disks and checkpoints are kept.
    public let cache: Cache
    /// Where sandboxes live while they run.
    public let runs: RunFolders
    /// Reports a line of progress.
    public let say: @Sendable (String) -> Void
    /// The operator's settings.
    package var settings = Settings.current
    /// The entries of `--may-differ`, for the gate `Plan`.
    package var mayDiffer: [String] = []
    /// Whether a project on a built-in base is deployed once and saved, and not at each restore.
    package var savesDeployment = true
    /// Runs the lab's scheduled jobs, and finds out which data they save.
    package var jobs: (any ScheduledJobs)?

    /// Opens the caches of this user; nothing is built or started yet.
    public init(
        checkout: Checkout, profile: any Profile, provider: any Provider,
        say: @escaping @Sendable (String) -> Void
    ) throws {
        self.checkout = checkout
        self.profile = profile
        self.provider = provider
        self.say = say
        cache = try Cache.standard()
        runs = try RunFolders.open()
    }

    /// Reports a line of progress on standard error, or in the file that DRILL_PROGRESS names.
    @Sendable public static func announce(_ line: String) { Reporter.shared.say(line) }

    /// How long each step of this lab took last time.
    package var timings: Timings {
        cache.timings.of(profile: profile.name, provider: provider.name, in: checkout.stateFolder)
    }

    /// Where verdicts go: `evidence/` in the project, or the folder that DRILL_EVIDENCE names.
    public var evidence: EvidenceStore {
        .standard(in: checkout.stateFolder, environment: settings.variables)
    }

    /// Returns the builder that builds and restores the profile's checkpoint.
    public func builder() async throws -> CheckpointBuilder {
        try await builder(reportingTo: BringUp(timings: timings, say: say))
    }

    package func builder(reportingTo progress: BringUp) async throws -> CheckpointBuilder {
        var builder = try await profile.builder(on: provider, cache: cache, runs: runs, progress: progress)
        // Not `checkout`, which may be a temporary copy of another revision.
        builder.project = SandboxRoll.currentProject
        return builder
    }

    /// Removes what dead runs left, and finds the profile's checkpoint in the cache or builds it.
    public func prepare() async throws -> DrillFixture {
        try await Reporter.shared.preparing("preparing the lab") { try await findOrBuild() }
    }

    private func findOrBuild() async throws -> DrillFixture {
        // Read now, so that a mistake in it shows before minutes of building.
        try profile.checkParityManifest()
        if let reaped = try await Reaper(runs: runs).reap().message { say(reaped) }
        let commit = await Commit(of: checkout)
        let log = BuildLog(in: cache)
        defer { log.close() }
        let progress = BringUp(timings: timings, log: log.add) { [say] line in
            if log.isEmpty { say("the details of this build go to \(log.path)") }
            log.add(line)
            say(line)
        }
        do {
            let builder = try await builder(reportingTo: progress)
            var checkpoint = try await builder.checkpoint()
            if savesDeployment { checkpoint = try await builder.deployed(on: checkpoint) }
            var fixture = DrillFixture(environment: self, builder: builder, checkpoint: checkpoint)
            fixture.preparedAt = commit
            return fixture
        } catch {
            log.add("error: \(error)")
            throw error
        }
    }

    /// The plan of one case of a drill, from the runbook, the map and the manual steps.
    ///
    /// - Throws: An error that names the file and line of what is missing.
    public func plan(drill: String, case name: String) throws -> DrillPlan {
        let row = try RecoveryMap(contentsOf: checkout.recoveryMap).row(profile: profile.name, drill: drill)
        var plan = try profile.plan(for: row, case: name, on: provider)
        plan.say = say
        plan.recordings = settings.recordings
        return plan
    }
}
