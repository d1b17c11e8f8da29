import Boundary
import ContainerProvider
package import DrillEngine
package import DrillManifest
package import Evidence
import Foundation
package import Judges
import LabInfrastructure
import LabTools
package import Machines
package import Surveys

/// What a working tree has changed in a profile, or in a clone that it seeds, since a base revision.
package struct ProfileChange: AppliedChange {
    package let base: String
    /// The profile as the base has it.
    package let before: ManifestProfile
    /// The files that differ, relative to the profile's files.
    package let files: [String]
    /// The losses that are meant, as in a case's `mayDiffer`.
    package var mayDiffer: [String] = []
    private var after: ManifestProfile
    private var rollout: Rollout
    private let slowdown: Int
    private let cache: Cache

    /// Compares a profile of a project with the one of its name in the base.
    ///
    /// - Throws: `DrillError` if the base has no such profile, or has it unchanged.
    package init(of after: ManifestProfile, in environment: DrillEnvironment, since revision: BaseRevision)
        throws
    {
        let project = environment.checkout
        let short = revision.commit.prefix(12)
        let place = project.relativePath(of: after.folder)
        let folder = "\(revision.checkout.path)/\(place)"
        guard FileManager.default.fileExists(atPath: "\(folder)/\(ProfileManifest.fileName)") else {
            throw DrillError(
                "\(short) has no profile \(after.name), so there is no lab to apply a change to",
                next: "commit the profile first, or name a later commit with --base")
        }
        let own = after.manifest.files.folder
        before = try after.counterpart(in: revision.checkout, at: place, called: "\(short):").asBase(
            of: after)
        func changed(below folder: String) -> [String] {
            revision.changed.compactMap { file in
                let path = "\(project.path)/\(file)"
                return path.hasPrefix("\(folder)/") ? String(path.dropFirst(folder.count + 1)) : nil
            }
        }
        files = changed(below: own)
        let hasOtherCollections = !changed(below: project.ansibleCollections).isEmpty
        guard !files.isEmpty || hasOtherCollections else {
            throw DrillError(
                "no file of profile \(after.name) differs from \(short)",
                next: "edit one, or use --base to name the revision that production runs")
        }
        base = revision.commit
        self.after = after
        slowdown = environment.provider.slowdown
        cache = environment.cache
        rollout = Rollout(
            of: files, in: after,
            provisions: hasOtherCollections
                || before.manifest.provisioningKeys != after.manifest.provisioningKeys)
    }

    /// Compares a clone that a profile seeds with a revision of that clone; the project is taken as it is.
    ///
    /// - Throws: `DrillError` if nothing differs.
    package init(
        of clone: ProfileFiles.Clone, in after: ManifestProfile, environment: DrillEnvironment,
        since revision: BaseRevision
    ) throws {
        guard !revision.changed.isEmpty else {
            throw DrillError(
                "no file of \(clone.tree.folder) differs from \(revision.commit.prefix(12))",
                next: "edit one, or use --base to name the revision that production runs")
        }
        before = try ManifestProfile(
            name: after.name, manifest: after.manifest, collections: environment.checkout.ansibleCollections,
            clones: [clone.seed.name: revision.checkout.path]
        ).asBase(of: after)
        files = revision.changed.map { "\(clone.seed.place)/\($0)" }
        base = revision.commit
        self.after = after
        slowdown = environment.provider.slowdown
        cache = environment.cache
        rollout = Rollout(of: files, in: after)
    }

    package var summary: String {
        rollout.isEmpty
            ? "nothing, since none of these files is deployed to production"
            : rollout.names.joined(separator: ", ")
    }

    package var reverted: any AppliedChange {
        var back = self
        back.after = before
        back.rollout = Rollout(
            of: files, in: before,
            provisions: before.manifest.provisioningKeys != after.manifest.provisioningKeys)
        return back
    }

    package var allowedOutage: Duration { rollout.allowedOutage }

    package var settling: Duration { after.manifest.settle * slowdown }

    package var rules: RecoveryRules {
        var rules = RecoveryRules(areEnforced: true)
        rules.accountsForDamage = true
        rules.mayDiffer = mayDiffer
        // A lab in which no drill may reboot is known not to survive that.
        let reasons = before.cases.map(\.declared.skipRestart)
        if !reasons.contains(nil) { rules.skipRestart = reasons.first ?? nil }
        return rules
    }

    package var newRecord: ChangeRecord {
        var record = ChangeRecord(
            isEnforced: max(before.manifest.version, after.manifest.version).judgesChangesBySurvey,
            drills: Dictionary(grouping: after.cases.filter(\.realBackups.isEmpty), by: \.declared.drill)
                .mapValues { Targets(joining: $0.map(\.targets)) },
            fileCount: files.count)
        record.clientProbes = after.manifest.clientProbes(sharedWith: before.manifest)
        return record
    }

    package var filesWithLowerMemoryLimits: [String] {
        rollout.appliedFiles.filter {
            MemoryLimits.areLowered(from: text(of: $0, in: before), to: text(of: $0, in: after))
        }
    }

    /// Throws for an edited inventory that no sandbox may get, before a lab is started for it.
    package func checkFiles() async throws { _ = try await after.derivedInventories() }

    package func review(in run: CheckRun) async throws {
        if before.manifest.machineKeys != after.manifest.machineKeys
            || files.contains(where: { $0.hasSuffix(ToolLock.fileName) })
        {
            await run.note(
                "The machines, their image and their tools come from the base. Only the drills use the changed ones."
            )
        }
        // Only against the base's state does a plan show what the change deletes. A module may read any file.
        guard let plan = after.gateComponents["Plan"] else { return }
        try await plan.check(run, of: after, in: rollout.deliver(to: run.system.sandbox))
    }

    /// In production, Debian's mirror has had the new packages all along.
    package func offerNewPackages(in sandbox: Sandbox, builtBy builder: CheckpointBuilder, progress: BringUp)
        async throws
    {
        guard !rollout.isEmpty, var image = builder.image else { return }
        try await after.operatorSide.ansible.fetch(into: cache, progress: progress)
        let new = try await after.offeredPackages(cache: cache).filter { !image.offers.contains($0) }
        guard !new.isEmpty else { return }
        image.offers += new
        // The cache keeps these files for as long as this value lives.
        let files = try await ContainerImage(image, for: builder, progress: progress)
        defer { withExtendedLifetime(files) {} }
        guard let offers = files.offers else { return }
        try await before.testbed(in: sandbox).deliverOffers(from: offers, progress: progress)
    }

    package func objection(to failure: ChangeFailure, base: LabSurvey?) async -> Objection {
        let offered = (try? await after.offeredPackages(cache: cache)) ?? []
        let blame = ChangeBlame(
            oldTexts: files.map { text(of: $0, in: before) }, newTexts: files.map { text(of: $0, in: after) },
            base: base, offeredPackages: offered)
        return blame.objection(to: failure)
    }

    private func text(of file: String, in profile: ManifestProfile) -> String {
        HostFiles.text(profile.profileFiles.hostPath(of: file)) ?? ""
    }

    package func apply(in sandbox: Sandbox, downloads: Bool, progress: BringUp) async throws -> [Verdict
        .ChangeReport.UnappliedFile]
    {
        try await after.operatorSide.ansible.fetch(into: .standard(), progress: progress)
        let opened = OpenedFiles()
        // An Application that the change removes has deployed its files until now.
        let deployedBefore = try await before.gitOps?.deployedPaths(
            of: before, in: before.testbed(in: sandbox))
        try await rollout.apply(in: sandbox, downloads: downloads, progress: progress) {
            opened.watch(files, in: "\($0.root.home)/lab")
        }
        let deployedNow = try await after.gitOps?.deployedPaths(of: after, in: after.testbed(in: sandbox))
        let deployed = deployedBefore.flatMap { old in deployedNow.map { old + $0 } }
        return UnappliedFiles(
            before: before, after: after, unopened: opened.unopened(), deployed: deployed,
            plays: try PlaySource.all(in: sandbox)
        )
        .among(files)
    }

    package func changedSystem(in sandbox: Sandbox) throws -> any SurveyedSystem {
        ManifestSystem(profile: after, testbed: try after.testbed(in: sandbox), base: before)
    }

    package func origins(of first: LabSurvey, in sandbox: Sandbox) throws -> Origins {
        let installed = InstalledFiles(in: sandbox)
        var origins = Origins()
        origins.installed = try installed.atBuild()
        origins.newlyInstalled = try installed.sinceRestore().subtracting(origins.installed)
        origins.inRepository = before.digests(sharedWith: first)
        origins.ofTheBase = before.foldersOfTheBase
        origins.drilled = Targets(joining: before.cases.map(\.targets))
        return origins
    }

    package func refusedLogins(in sandbox: Sandbox) async throws -> [String: String] {
        let testbed = try before.testbed(in: sandbox)
        return try await sandbox.askEveryMachine { machine -> String? in
            let login = ["ssh", "-o", "ControlPath=none", machine.name, "sudo", "--non-interactive", "true"]
            // sshd may just be starting again.
            if (try? await testbed.output(of: login)) != nil { return nil }
            try await Task.sleep(for: .seconds(2) * slowdown)
            do { try await testbed.output(of: login) } catch  where !Task.isCancelled { return "\(error)" }
            return nil
        }.compactMapValues(\.self)
    }
}

extension ManifestProfile {
    /// The same profile in a copy of its project, or in another revision of it.
    ///
    /// - Parameters:
    ///   - place: The profile's folder, relative to the project.
    ///   - prefix: Comes before the name of its manifest in errors.
    package func counterpart(in copy: Checkout, at place: String, called prefix: String = "") throws -> Self {
        let other = try ProfileManifest(
            folder: "\(copy.path)/\(place)", name: "\(prefix)\(place)/\(ProfileManifest.fileName)")
        return try ManifestProfile(
            name: name, manifest: other, collections: copy.ansibleCollections, original: manifest.files.folder
        )
    }

    /// The same as the base of a change that leads to another profile.
    fileprivate func asBase(of changed: ManifestProfile) -> ManifestProfile {
        var base = self
        base.isBaseOfChange = true
        base.folderInClone = changed.folder
        return base
    }
}
