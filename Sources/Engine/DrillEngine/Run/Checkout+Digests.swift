package import DrillLab
package import DrillManifest
package import Evidence
import Foundation
import Runbooks

extension Checkout {
    /// Computes the digests of the profile's files, of the files that its runbook calls, and of this program.
    ///
    /// A verdict records these digests, so that the gate can tell whether the files have changed since.
    package func digests(of profile: Profile) throws -> Digests {
        let git = Git(in: path)
        let materials = materials(of: profile)
        var digests = try digestsOfFiles(of: profile, materials: materials, git: git)
        // Each group of committed files, such as the machine image or the drills, also gets its own digest. The gate
        // can then compare these groups without having the commit.
        if let committedFiles = try? git.files(at: "HEAD") {
            digests.parts = materials.digests(ofCommit: committedFiles)
        }
        digests.runbookFiles = try digestOfFilesThatRunbookCalls(in: profile)
        digests.clones = digestsOfClones(of: profile)
        digests.harness = digestOfThisProgram()
        return digests
    }

    private func digestsOfFiles(of profile: Profile, materials: ProfileMaterials, git: Git) throws
        -> Digests
    {
        if let userFolder = profile.profileFiles.tree?.folder {
            return try digestsOfWorkingTree(at: userFolder, materials: materials, git: git)
        }
        let contentsInGit = git.storedContents(at: [materials.folder, ProfileMaterials.sharedFolder])
        return try ProfileMaterials.digests(ofProfile: materials.folder, in: path, stored: contentsInGit)
    }

    /// Nil if the runbook's steps call no files, or if the runbook cannot be read.
    private func digestOfFilesThatRunbookCalls(in profile: Profile) throws -> String? {
        guard let runbook = try? profile.runbook() else { return nil }
        // Every section has the same list of files, so the first section is enough.
        return try runbook.sections.first?.context.digestOfFiles()
    }

    private func materials(of profile: Profile) -> ProfileMaterials {
        if let folder = profile.profileFiles.tree?.folder {
            return ProfileMaterials(named: profile.name, coversRepository: folder == path)
        }
        return ProfileMaterials(folder: relativePath(of: profile.folder))
    }

    /// Computes the digests of a profile that is in a user's repository.
    ///
    /// The contents of submodules and of linked files are not read. The gate detects changes to submodules and symbolic
    /// links by their git ids.
    private func digestsOfWorkingTree(at folder: String, materials: ProfileMaterials, git: Git) throws
        -> Digests
    {
        let tree = try WorkingTree(of: folder)
        let pathsOutsideSubmodules = tree.paths.filter { !tree.ofSubmodules.contains($0) }
        let files = pathsOutsideSubmodules.map(materials.path)
        let links = targetsOfSymbolicLinks(among: files)
        let regularFiles = files.filter { links[$0] == nil }
        // Git may store other bytes than the disk has, such as other line endings. The gate sees only what git stores.
        let contentsInGit = git.storedContents(at: [materials.path(".")])
        return try materials.digests(of: regularFiles, links: links, in: path, stored: contentsInGit)
    }

    private func targetsOfSymbolicLinks(among files: [String]) -> [String: String] {
        var targets: [String: String] = [:]
        for file in files {
            targets[file] = try? FileManager.default.destinationOfSymbolicLink(atPath: "\(path)/\(file)")
        }
        return targets
    }

    /// Returns the digest of each clone by its name; nil if there are no clones.
    private func digestsOfClones(of profile: Profile) -> [String: String]? {
        let clones = profile.profileFiles.clones.map { clone in (clone.seed.name, clone.content) }
        return clones.isEmpty ? nil : Dictionary(uniqueKeysWithValues: clones)
    }

    /// Returns the digest that identifies this program; nil if its sources cannot be read.
    ///
    /// It is computed from the program's sources if this checkout has them, and otherwise from the version number.
    private func digestOfThisProgram() -> String? {
        guard isSourceOfThisProgram else { return PackageVersion.digest }
        return try? SourceDigest.of(SourceDigest.harness, in: path)
    }
}

extension Section.Context {
    /// Computes the digest of the files that the runbook's steps may use; nil if there are none.
    ///
    /// These files need their own digest, because the digest of the repository may not cover them. For example, they
    /// may be listed in `.gitignore`, or be in another folder.
    fileprivate func digestOfFiles() throws -> String? {
        guard !files.isEmpty else { return nil }
        let paths = try files.flatMap { try SourceDigest.files(at: $0, in: folder) }
        let contentsInGit = Git(in: folder).storedContents(at: files)
        // Submodules are left out, because the gate compares them by their git ids.
        return try SourceDigest.of(Self.withoutSubmodules(paths), in: folder, stored: contentsInGit)
    }

    /// Returns the paths that are not inside a submodule, which is any folder that has a `.git`.
    private static func withoutSubmodules(_ paths: [String]) -> [String] {
        let gitFiles = paths.filter { $0.hasSuffix("/.git") }
        let submoduleFolders = gitFiles.map { String($0.dropLast(".git".count)) }
        return paths.filter { path in
            !submoduleFolders.contains { submodule in path.hasPrefix(submodule) }
        }
    }
}
