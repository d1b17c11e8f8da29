import Basics
import Boundary
import ContainerProvider
package import DrillEngine
package import DrillLab
package import DrillManifest
import Evidence
import Foundation
package import Judges
package import Machines
import PinnedTools
import Provisioning
package import Surveys

/// What the working trees have changed in a profile, and in the clones that it seeds, since their base revisions.
package struct ProfileChange: Sendable {
    package let base: String
    /// The profile as the base has it.
    package private(set) var before: Profile
    /// The files that differ, relative to the profile's files.
    package let files: [String]
    /// The losses that are meant, as in a case's `mayDiffer`.
    package var mayDiffer: [String] = []
    /// What the lab ignores, once ``foresee(on:progress:)`` has found that out.
    @Indirect var ignored: IgnoredRecord?
    private(set) var after: Profile
    /// The files with the change, also while it is taken back.
    @Indirect private var changedFiles: ProfileFiles
    /// Why an image could not be built, once ``buildImages(given:progress:)`` has tried that.
    @Indirect private(set) var buildFailure: Objection?
    /// The images whose changed source no build gets, once that method has looked for them.
    @Indirect private(set) var archived: ArchivedImages?
    @Indirect private var rollout: Rollout
    /// Whether `provision` must run again, whatever the files are.
    private var provisions = false
    private let slowdown: Int
    let cache: Cache
    /// The title of the section that makes the change; nil if changed files do.
    private var section: String?

    /// Compares a profile with the one that the bases of its repositories have.
    package init(of after: Profile, in environment: DrillEnvironment, since bases: LabRevisions)
        throws
    {
        let copies = bases.clones.mapValues(\.checkout.path)
        let unchanged =
            if let project = bases.project {
                try after.counterpart(
                    in: project.checkout, at: environment.checkout.relativePath(of: after.folder),
                    called: "\(project.commit.prefix(12)):", clones: copies)
            } else {
                try Profile(
                    name: after.name, manifest: after.manifest,
                    collections: environment.checkout.ansibleCollections, clones: copies)
            }
        before = unchanged.asBase(of: after)
        // The base's lab has no file of a clone that only the changed manifest names.
        let ofNewClones = after.profileFiles.pathsOfClones.filter {
            unchanged.profileFiles.clone(having: $0) == nil
        }
        files = (bases.files + ofNewClones).distinct
        base = bases.commit
        self.after = after
        changedFiles = after.profileFiles
        slowdown = environment.provider.slowdown
        cache = environment.cache
        provisions =
            bases.hasOtherCollections
            || unchanged.manifest.provisioningKeys != after.manifest.provisioningKeys
        rollout = Rollout(of: files, in: after, provisions: provisions)
    }

    /// Builds the images of both revisions, unless the cache has them; `given` are those of `--image`.
    mutating func buildImages(given: [OwnImage], progress: BringUp) async throws {
        do { before = try await before.withImages(from: cache, progress: progress) } catch let failure
            as BuildFailure
        {
            var explanation: Explanation = "in the base, \(failure)"
            if !failure.sourceMayBeRight {
                explanation.next = "Name the revision that production runs with --base."
            }
            buildFailure = .unproven(.check, explanation)
            return
        }
        do {
            after = try await after.withImages(from: cache, progress: progress, given: given)
        } catch let failure as BuildFailure {
            buildFailure =
                failure.sourceMayBeRight
                ? .unproven(.check, failure.quotingOutput) : .failed(.check, failure.quotingOutput)
            return
        }
        archived = try await ArchivedImages(of: after, for: files)
        rollout = Rollout(of: files, in: after, provisions: provisions, hasNewImages: !images.new.isEmpty)
    }

    var images: ImageChange { ImageChange(before: before, after: after) }

    /// What the lab says of the images that the change has replaced.
    func replacedImages(in sandbox: Sandbox) async throws -> [ReplacedImage] {
        guard rollout.hasNewImages else { return [] }
        let testbed = try after.testbed(in: sandbox)
        guard let gitOps = after.gitOps else { return try await DockerImages.replacements(in: testbed) }
        return try await gitOps.images(in: testbed).replaced
    }

    func hooksLeftOut(in sandbox: Sandbox) async throws -> HooksLeftOut? {
        try await HooksLeftOut(after.gitOps?.images(in: after.testbed(in: sandbox)).hooksLeftOut ?? [:])
    }

    func report(on image: ReplacedImage) -> Verdict.ChangeReport.Image {
        let isGiven = after.images.contains { $0.files == nil && image.isOf($0) }
        return .init(name: image.name, before: image.before, after: image.after, isFromArchive: isGiven)
    }

    /// The change that a section makes in the running lab; no file differs.
    init(following section: String, in profile: Profile, environment: DrillEnvironment) {
        self.section = section
        before = profile.asBase(of: profile)
        after = profile
        changedFiles = profile.profileFiles
        files = []
        base = "HEAD"
        mayDiffer = environment.mayDiffer
        slowdown = environment.provider.slowdown
        cache = environment.cache
        rollout = Rollout(of: [], in: profile)
    }

    package var summary: String {
        if let section { return "the section \"\(section)\"" }
        return rollout.isEmpty
            ? "nothing, since none of these files is deployed to production"
            : rollout.names.joined(separator: ", ")
    }

    package var reverted: ProfileChange {
        var back = self
        back.after = before
        back.rollout = Rollout(
            of: files, in: before,
            provisions: before.manifest.provisioningKeys != after.manifest.provisioningKeys,
            hasNewImages: !images.new.isEmpty)
        return back
    }

    package var allowedOutage: Duration { rollout.allowedOutage }

    package var settling: Duration { after.manifest.settle * slowdown }

    package var rules: RecoveryRules {
        var rules = RecoveryRules()
        rules.mayDiffer = mayDiffer
        rules.skipRestart = before.skipRestart
        return rules
    }

    package var newRecord: ChangeRecord {
        var record = ChangeRecord(
            drills: Dictionary(grouping: after.cases.filter(\.realBackups.isEmpty), by: \.declared.drill)
                .mapValues { Targets(joining: $0.map(\.targets)) },
            fileCount: files.count + after.images.count { $0.files == nil })
        record.clientProbes = after.manifest.clientProbes(sharedWith: before.manifest)
        record.ignored = ignored
        record.overwrittenTables = EmptyTables.overwrittenTables(
            in: Dictionary(files.map { ($0, text(of: $0, in: after)) }) { first, _ in first },
            besides: files.map { text(of: $0, in: before) })
        return record
    }

    ///
    /// Each file has its new limits.
    var lowerMemoryLimits: [String: [String]] {
        rollout.appliedFiles.reduce(into: [:]) { limits, file in
            let old = text(of: file, in: before)
            let new = text(of: file, in: after)
            if MemoryLimits.areLowered(from: old, to: new) {
                limits[file] = MemoryLimits.new(from: old, to: new)
            }
        }
    }

    /// Those files whose limits only an enforcing lab can prove.
    ///
    /// The limit of a pod is compared with its peak.
    package var filesThatNeedEnforcedLimits: [String] {
        after.gitOps == nil ? lowerMemoryLimits.keys.sorted() : []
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
        guard let plan = after.planGate else { return }
        try await plan.check(plan.roots, in: run, of: after, on: rollout.deliver(to: run.system.sandbox))
    }

    /// In production, Debian's mirror has had the new packages all along.
    package func offerNewPackages(in sandbox: Sandbox, builtBy builder: CheckpointBuilder, progress: BringUp)
        async throws
    {
        guard !rollout.isEmpty else { return }
        var image = builder.image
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

    private func text(of file: String, in profile: Profile) -> String {
        HostFiles.text(profile.profileFiles.hostPath(of: file)) ?? ""
    }

    /// Which of the changed files have taken effect in a lab.
    struct Reach {
        /// Nil if the lab's Applications may read any file, so that it is not known which they have used.
        let applied: [String]?
        let unapplied: [Verdict.ChangeReport.UnappliedFile]
    }

    func apply(in sandbox: Sandbox, downloads: Bool, progress: BringUp) async throws -> Reach {
        try await after.operatorSide.ansible.fetch(into: .standard(), progress: progress)
        let opened = OpenedFiles()
        // An Application that the change removes has deployed its files until now.
        let deployedBefore = try await before.gitOps?.deployedPaths(
            of: before, in: before.testbed(in: sandbox))
        let usedBefore = archived == nil ? [] : try await imagesInUse(in: sandbox)
        try await rollout.apply(in: sandbox, downloads: downloads, progress: progress) {
            opened.watch(files, in: "\($0.root.home)/lab")
        }
        let deployedNow = try await after.gitOps?.deployedPaths(of: after, in: after.testbed(in: sandbox))
        let deployed = deployedBefore.flatMap { old in deployedNow.map { old + $0 } }
        let unapplied = UnappliedFiles(
            before: before, after: after, unopened: opened.unopened(), deployed: deployed,
            plays: try PlaySource.all(in: sandbox)
        )
        .among(files)
        var left = try await images.correcting(unapplied, by: replacedImages(in: sandbox))
        if let archived {
            let newTags = try await imagesInUse(in: sandbox).subtracting(usedBefore).map(ImageName.init)
            left = archived.correcting(left, brought: newTags + images.new.map(\.name))
        }
        let isKnown = after.gitOps == nil || deployed != nil
        return Reach(
            applied: isKnown ? Set(files).subtracting(left.map(\.path)).sorted() : nil,
            unapplied: left.map(markingIfIdle))
    }

    private func imagesInUse(in sandbox: Sandbox) async throws -> Set<String> {
        try await after.gitOps?.images(in: after.testbed(in: sandbox)).inUse ?? []
    }

    package func changedSystem(in sandbox: Sandbox) throws -> any RunningLab {
        try after.system(in: sandbox, changedFrom: before)
    }

    package func origins(of first: LabSurvey, in sandbox: Sandbox) throws -> Origins {
        let installed = InstalledFiles(in: sandbox)
        var origins = Origins()
        origins.installed = try installed.atBuild()
        origins.newlyInstalled = try installed.sinceRestore().subtracting(origins.installed)
        origins.inRepository = before.digests(sharedWith: first)
        origins.ofTheBase = before.foldersOfTheBase + before.unitsOfTheBase
        origins.drilled = Targets(joining: before.cases.map(\.targets))
        origins.edits = SourceEdits(files.map(edit), in: first)
        return origins
    }

    private func edit(of file: String) -> SourceEdits.File {
        let inBase = URL(filePath: before.profileFiles.hostPath(of: file))
        let folder = inBase.deletingLastPathComponent().path
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return SourceEdits.File(
            name: inBase.lastPathComponent, old: text(of: file, in: before),
            new: HostFiles.text(changedFiles.hostPath(of: file)) ?? "",
            neighbours: names.contains(inBase.lastPathComponent) ? [] : names)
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

extension Profile {
    /// The same profile in a copy of its project, or in another revision of it.
    ///
    /// - Parameters:
    ///   - place: The profile's folder, relative to the project.
    ///   - prefix: Comes before the name of its manifest in errors.
    ///   - clones: By the name of a seeded clone, a folder to take in its place.
    package func counterpart(
        in copy: Checkout, at place: String, called prefix: String = "", clones: [String: String] = [:]
    ) throws -> Profile {
        let other = try ProfileManifest(
            folder: "\(copy.path)/\(place)", name: "\(prefix)\(place)/\(ProfileManifest.fileName)")
        return try Profile(
            name: name, manifest: other, collections: copy.ansibleCollections,
            original: manifest.files.folder,
            clones: clones)
    }

}
