import Basics
package import DrillLab
package import DrillManifest
package import Evidence
package import Machines
import Runbooks

/// Everything that a drill needs from this host: the project, one profile, its provider and the caches.
package struct DrillEnvironment: Sendable {
    /// The project that the drills run from.
    package let checkout: Checkout
    /// The profile that describes the lab.
    package let profile: Profile
    /// The provider that creates the lab's machines.
    package let provider: any Provider
    /// The cache of machine images, provisioned disks and checkpoints.
    package let cache: Cache
    /// The folders that contain the files of running sandboxes.
    package let runs: RunFolders
    /// Reports a line of progress.
    package let say: @Sendable (String) -> Void
    package var settings = Settings.current
    /// The values of the option `--may-differ`, which name what a change is allowed to alter.
    package var mayDiffer: [String] = []
    /// Whether a checkpoint is saved after the user's project has been deployed onto a built-in lab.
    ///
    /// If false, the project is deployed again after each restore.
    package var savesDeployment = true
    /// Throws if this host could start the lab's build, but not end it.
    package var checkHost: @Sendable () throws -> Void = {}

    /// Opens the caches of this user; nothing is built or started yet.
    package init(
        checkout: Checkout, profile: Profile, provider: any Provider,
        say: @escaping @Sendable (String) -> Void
    ) throws {
        self.checkout = checkout
        self.profile = profile
        self.provider = provider
        self.say = say
        cache = try Cache.standard()
        runs = try RunFolders.open()
        for tree in [profile.manifest.files.tree].compactMap(\.self) + profile.profileFiles.clones.map(\.tree)
        {
            try KnownSecrets.add(tree.filteredValues)
        }
    }

    /// Reports a line of progress on standard error, or in the file that DRILL_PROGRESS names.
    @Sendable package static func announce(_ line: String) { Reporter.shared.say(line) }

    /// The time that each step of building this lab took last time.
    package var timings: Timings {
        cache.timings.of(profile: profile.name, provider: provider.name, in: checkout.stateFolder)
    }

    /// The store for verdicts: `evidence/` in the project, or the folder that DRILL_EVIDENCE names.
    package var evidence: EvidenceStore {
        .standard(in: checkout.stateFolder, environment: settings.variables)
    }

    /// Returns the builder that builds and restores the profile's checkpoint.
    package func builder() async throws -> CheckpointBuilder {
        try await builder(reportingTo: BringUp(timings: timings, say: say))
    }

    package func builder(reportingTo progress: BringUp) async throws -> CheckpointBuilder {
        var builder = try await profile.builder(on: provider, cache: cache, runs: runs, progress: progress)
        // `checkout.path` is not used, because it may be a temporary copy of the project.
        builder.project = SandboxRoll.currentProject
        return builder
    }

    /// Cleans up after runs that have crashed, and then finds the profile's checkpoint in the cache or builds it.
    package func prepare() async throws -> DrillFixture {
        try await Reporter.shared.preparing("preparing the lab") { try await findOrBuild() }
    }

    private func findOrBuild() async throws -> DrillFixture {
        // `parity.yml` is checked first, so that a mistake in it is reported before the long build.
        try profile.checkParityManifest()
        try checkHost()
        try await cleanUpAfterCrashedRuns()
        let log = BuildLog(in: cache)
        defer { log.close() }
        let progress = progress(loggingTo: log)
        do {
            let builder = try await builder(reportingTo: progress)
            let mayTakeSpare = settings.usesSpares && !(provider is NoMachines)
            let keeper = mayTakeSpare ? try await SpareKeeper.find(for: builder, in: runs) : nil
            try await requireFastKVMForLonghorn(tryingImageOf: builder)
            var checkpoint = try await builder.checkpoint()
            if savesDeployment { checkpoint = try await builder.deployed(on: checkpoint) }
            var fixture = DrillFixture(environment: self, builder: builder, checkpoint: checkpoint)
            fixture.keeper = keeper
            return fixture
        } catch {
            log.add("error: \(String(describing: error))")
            throw error
        }
    }

    private func cleanUpAfterCrashedRuns() async throws {
        let cleanup = try await Reaper(runs: runs).reap()
        if let message = cleanup.message { say(message) }
    }

    private func progress(loggingTo log: BuildLog) -> BringUp {
        BringUp(timings: timings, log: log.add) { [say] line in
            if log.isEmpty { say("the details of this build go to \(log.path)") }
            log.add(line)
            say(line)
        }
    }

    /// Makes the plan of one case from the runbook, the map and the manual steps.
    ///
    /// - Throws: An error with a file and a line if one of these sources lacks something that the case needs.
    package func plan(drill: String, case name: String) throws -> DrillPlan {
        let row = try RecoveryMap(contentsOf: checkout.recoveryMap).row(profile: profile.name, drill: drill)
        var plan = try profile.plan(for: row, case: name, on: provider)
        plan.say = say
        plan.recordings = settings.recordings
        return plan
    }
}

extension DrillEnvironment {

    /// Its profile, for a command that applies changes.
    ///
    /// - Throws: `DrillError` outside a project, where there are only the installed files.
    package func profileForChanges() throws -> Profile {
        guard checkout.kind != .installation else {
            throw DrillError(
                "this folder belongs to no project",
                lastSeen: "it has neither drills/NAME/\(ProfileManifest.fileName) nor \(ProjectLink.file)",
                next: ProjectLink.adviceWithoutProject)
        }
        return profile
    }
}
