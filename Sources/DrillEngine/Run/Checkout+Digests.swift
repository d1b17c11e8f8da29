package import DrillManifest
package import Evidence
import Foundation
import Runbooks

extension Checkout {
    /// Computes the digests of the profile's files, of the files that its runbook calls, and of this program.
    ///
    /// A verdict records these digests, so that the gate can tell whether the files have changed since.
    package func digests(of profile: any Profile) throws -> Digests {
        let git = Git(in: path)
        let materials = materials(of: profile)
        var digests: Digests
        if let folder = profile.profileFiles.tree?.folder {
            digests = try digestsOfWorkingTree(at: folder, materials: materials, git: git)
        } else {
            let stored = git.storedContents(at: [materials.folder, ProfileMaterials.sharedFolder])
            digests = try ProfileMaterials.digests(ofProfile: materials.folder, in: path, stored: stored)
        }
        if let committedFiles = try? git.files(at: "HEAD") {
            digests.parts = materials.digests(ofCommit: committedFiles)
        }
        let runbook = try? profile.runbook()
        digests.runbookFiles = try runbook?.sections.first?.context.digestOfFiles()
        digests.clones = digestsOfClones(of: profile)
        digests.harness = digestOfThisProgram()
        return digests
    }

    /// Returns the rules that say which files belong to a profile.
    private func materials(of profile: any Profile) -> ProfileMaterials {
        // `tree` is set only for a profile in a user's own repository, and not for a built-in profile.
        if let folder = profile.profileFiles.tree?.folder {
            return ProfileMaterials(named: profile.name, coversRepository: folder == path)
        }
        let manifest = "\(profile.folder)/\(ProfileMaterials.manifest)"
        return ProfileMaterials(
            folder: relativePath(of: profile.folder),
            hasManifest: FileManager.default.fileExists(atPath: manifest))
    }

    /// Computes the digests of the files of a profile in a user's own repository.
    ///
    /// Symbolic links and submodules are not read as files, because the gate compares them by their git ids.
    private func digestsOfWorkingTree(at folder: String, materials: ProfileMaterials, git: Git) throws
        -> Digests
    {
        let tree = try WorkingTree(of: folder)
        let files = tree.paths.filter { !tree.ofSubmodules.contains($0) }.map(materials.path)
        var linkTargets: [String: String] = [:]
        for file in files {
            linkTargets[file] = try? FileManager.default.destinationOfSymbolicLink(atPath: "\(path)/\(file)")
        }
        let regularFiles = files.filter { linkTargets[$0] == nil }
        let stored = git.storedContents(at: [materials.path(".")])
        return try materials.digests(of: regularFiles, links: linkTargets, in: path, stored: stored)
    }

    /// Returns the digest of each clone by its name; nil if there are no clones.
    ///
    /// A clone is another repository of the user that is copied into the lab.
    private func digestsOfClones(of profile: any Profile) -> [String: String]? {
        let clones = profile.profileFiles.clones.map { clone in (clone.seed.name, clone.content) }
        return clones.isEmpty ? nil : Dictionary(uniqueKeysWithValues: clones)
    }

    private func digestOfThisProgram() -> String? {
        guard isSourceOfThisProgram else { return PackageVersion.digest }
        return try? SourceDigest.of(SourceDigest.harness, in: path)
    }
}

extension Section.Context {
    /// Computes the digest of the files that the runbook's steps may use; nil if there are none.
    ///
    /// These files need a digest of their own, because they may not be in the repository. The variable
    /// CLUSTER_RECOVERY can name a runbook in any folder, and git may ignore some of the files.
    fileprivate func digestOfFiles() throws -> String? {
        guard !files.isEmpty else { return nil }
        let paths = try files.flatMap { try SourceDigest.files(at: $0, in: folder) }
        // Submodules are left out, because the gate compares them by their git ids. A folder with a `.git` is a submodule.
        let gitFiles = paths.filter { $0.hasSuffix("/.git") }
        let submoduleFolders = gitFiles.map { String($0.dropLast(".git".count)) }
        let pathsOutsideSubmodules = paths.filter { path in
            !submoduleFolders.contains { submodule in path.hasPrefix(submodule) }
        }
        return try SourceDigest.of(
            pathsOutsideSubmodules, in: folder, stored: Git(in: folder).storedContents(at: files))
    }
}
