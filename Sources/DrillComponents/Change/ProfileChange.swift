package import DrillEngine
package import DrillManifest
import Foundation
import LabTools
package import Machines

/// What a working tree has changed in a profile, or in a clone that it seeds, since a base revision.
package struct ProfileChange: AppliedChange {
    package let base: String
    /// The profile as the base has it.
    package let before: ManifestProfile
    /// The files that differ, relative to the profile's files.
    package let files: [String]
    private let after: ManifestProfile
    private let rollout: Rollout
    private let slowdown: Int

    /// Compares a profile of a project with the one of its name in the base.
    ///
    /// - Throws: `DrillError` if the base has no such profile, or has it unchanged.
    package init(of after: ManifestProfile, in environment: DrillEnvironment, since revision: BaseRevision)
        throws
    {
        let project = environment.checkout
        let (short, place) = (revision.commit.prefix(12), project.relativePath(of: after.folder))
        let folder = "\(revision.checkout.path)/\(place)"
        guard FileManager.default.fileExists(atPath: "\(folder)/\(ProfileManifest.fileName)") else {
            throw DrillError(
                "\(short) has no profile \(after.name), so there is no lab to apply a change to",
                next: "commit the profile first, or name a later commit with --base")
        }
        let own = after.manifest.files.folder
        before = try ManifestProfile(
            name: after.name,
            manifest: ProfileManifest(folder: folder, name: "\(short):\(place)/\(ProfileManifest.fileName)"),
            collections: revision.checkout.ansibleCollections, original: own)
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
        (base, self.after, slowdown) = (revision.commit, after, environment.provider.slowdown)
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
            clones: [clone.seed.name: revision.checkout.path])
        files = revision.changed.map { "\(clone.seed.place)/\($0)" }
        (base, self.after, slowdown) = (revision.commit, after, environment.provider.slowdown)
        rollout = Rollout(of: files, in: after)
    }

    package var summary: String {
        rollout.isEmpty
            ? "nothing, since none of these files is deployed to production"
            : rollout.names.joined(separator: ", ")
    }

    package var allowedOutage: Duration { rollout.allowedOutage }

    package var filesWithLowerMemoryLimits: [String] {
        func text(_ file: String, of profile: ManifestProfile) -> String {
            (try? String(contentsOfFile: profile.profileFiles.hostPath(of: file), encoding: .utf8)) ?? ""
        }
        return rollout.appliedFiles.filter {
            MemoryLimits.areLowered(from: text($0, of: before), to: text($0, of: after))
        }
    }

    package func review(in run: CheckRun) async throws {
        if before.manifest.provisioningKeys != after.manifest.provisioningKeys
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

    package func apply(in sandbox: Sandbox, progress: BringUp) async throws {
        try await rollout.apply(in: sandbox, progress: progress)
    }

    package func becomesHealthy(in sandbox: Sandbox) async throws -> [String: String] {
        try await after.system(in: sandbox).becomesHealthy(within: after.manifest.settle * slowdown)
    }
}
