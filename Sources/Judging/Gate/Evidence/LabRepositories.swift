import DrillManifest
import Evidence
import Foundation
import StrictYAML

/// The git repositories from which a lab is built.
///
/// The gate reads the changed repository at its HEAD, and every other repository at its base branch.
struct LabRepositories {
    /// One repository, with its commits before and after the change.
    struct Member {
        let repository: Repository
        /// The name of the base in messages, such as `origin/main`.
        let baseName: String
        let base: String
        /// The commit that has this repository's files after the change.
        ///
        /// In the changed repository, it is HEAD merged with ``base``. In an unchanged repository, it equals ``base``.
        let head: String

        /// Whether a commit is in the history of ``head`` or of ``base``.
        ///
        /// The gate relies only on such commits. Others, such as a commit that was amended, may exist here but not in CI.
        func reaches(_ commit: String) -> Bool {
            // The text comes from the evidence. It must be a commit id, and not a branch name or an option of git.
            guard commit.allSatisfy(\.isHexDigit) else { return false }
            return repository.isAncestor(commit, of: head) || repository.isAncestor(commit, of: base)
        }
    }

    /// The commits that a base and HEAD once were.
    struct Commits: Decodable {
        let base: String
        let head: String
    }

    /// The other repositories (clones) that each profile copies into its lab, by profile and then by the clone's name.
    typealias ClonesByProfile = [String: [String: Member]]

    /// The repository that contains the change, in which the gate was started.
    let changed: Member
    /// The repository that contains the profiles and the gate's files.
    let project: Member

    var isProjectChanged: Bool { project.repository.path == changed.repository.path }

    /// Finds the repository that contains a folder, and the project, which is often the same repository.
    ///
    /// - Parameters:
    ///   - revision: The base of the change; nil for the repository's default branch.
    ///   - pinned: The commits to judge; nil for those that the base and HEAD are now.
    static func find(around folder: String, base revision: String?, pinned: Commits?) throws
        -> LabRepositories
    {
        let repository = try Repository(around: folder)
        let base: (name: String, commit: String)
        if let revision {
            base = (revision, try pinned?.base ?? repository.commit(revision))
        } else {
            let usual = try Branches(in: repository.path).base()
            base = (usual.name, pinned?.base ?? usual.commit)
        }
        let head = try repository.merging(base, into: pinned?.head ?? repository.commit("HEAD"))
        let changed = Member(repository: repository, baseName: base.name, base: base.commit, head: head)
        return LabRepositories(changed: changed, project: try findProject(of: changed))
    }

    /// If the base has `.gate/project.yml`, that file names the project; otherwise the changed repository is the project.
    private static func findProject(of changed: Member) throws -> Member {
        let repository = changed.repository
        if let link = try repository.text(ProjectLink.file, at: changed.base) {
            return try member(at: ProjectLink.path(in: link), from: repository.path, beside: changed)
        }
        let baseHasRules = try repository.text(GateConfiguration.rulesFile, at: changed.base) != nil
        if baseHasRules { return changed }
        // The link says which repository has the gate's rules. If a change could add it, it could pick weaker rules.
        let changeAddsLink = try repository.text(ProjectLink.file, at: changed.head) != nil
        if changeAddsLink {
            throw GateError(
                "\(changed.baseName) has no \(ProjectLink.file), and a change cannot choose its "
                    + "project; merge that file into the base branch first")
        }
        return changed
    }

    /// Computes one digest for all files of a profile's lab: its own files, and those of the repositories that it copies.
    ///
    /// The changed repository is read at `commit`, and every other repository at its base branch.
    func digest(ofLab profile: String, at commit: String) throws -> String? {
        let projectCommit = isProjectChanged ? commit : project.base
        // An old commit may name a repository that is no longer on this machine. After such an error, the digest
        // covers only the profile's own files.
        let clonesByName = try? clones(of: profile, at: projectCommit)
        let treeIDsOfClones = try clonesByName?.mapValues { clone in
            let isChanged = clone.repository.path == changed.repository.path
            return try clone.repository.treeID(at: isChanged ? commit : clone.base)
        }
        let digestsOfInputs = try project.repository.subjects(at: projectCommit, profile: profile)
        return Digests.lab(plays: digestsOfInputs[.plays], clones: treeIDsOfClones)
    }

    /// `commit` is a commit of the project.
    func clones(of configuration: GateConfiguration, at commit: String) throws -> ClonesByProfile {
        var byProfile: ClonesByProfile = [:]
        for profile in configuration.profiles.keys {
            byProfile[profile] = try clones(of: profile, at: commit)
        }
        return byProfile
    }

    private func clones(of profile: String, at commit: String) throws -> [String: Member] {
        let repository = project.repository
        let materials = repository.profile(profile, at: commit)
        let rootFolder = materials.path("")
        let manifestPath = "\(materials.folder)/\(ProfileManifest.fileName)"
        // No drill can run with an unreadable manifest, so such a profile has no verdicts and needs no clones.
        guard let text = try? repository.text(manifestPath, at: commit),
            let manifest = try? YAMLNode(parsing: text, file: manifestPath)
        else { return [:] }
        let paths = try projectPaths(below: rootFolder, at: commit)
        let clonesInManifest = (try? SeededClone.all(in: manifest, among: paths)) ?? []
        var members: [String: Member] = [:]
        for clone in clonesInManifest {
            members[clone.name] = try Self.member(
                at: clone.from, from: "\(repository.path)/\(rootFolder)", beside: changed)
        }
        return members
    }

    /// The returned paths are relative to `folder`.
    private func projectPaths(below folder: String, at commit: String) throws -> [String] {
        let files = try project.repository.files(at: commit).filter { $0.path.hasPrefix(folder) }
        return files.map { file in
            let path = String(file.path.dropFirst(folder.count))
            // Git lists a submodule like a file, but on disk it is a folder. A final slash marks it as a folder.
            let isSubmodule = file.mode == "160000"
            return isSubmodule ? path + "/" : path
        }
    }

    /// Opens one of the git repositories from which the lab is built; `relativePath` leads from `folder` to it.
    ///
    /// If that is the repository with the change, or one of its worktrees, the result is `changed`. Any other
    /// repository is read at the newest commit of its default branch.
    private static func member(at relativePath: String, from folder: String, beside changed: Member) throws
        -> Member
    {
        let top = try locateRepository(at: relativePath, from: folder, beside: changed)
        let repository = try Repository(around: top)
        let sharesGitFolderWithChange =
            Git(in: top).commonFolder == Git(in: changed.repository.path).commonFolder
        if sharesGitFolderWithChange { return changed }
        let base = try Branches(in: repository.path).base()
        return Member(repository: repository, baseName: base.name, base: base.commit, head: base.commit)
    }

    private static func locateRepository(at relativePath: String, from folder: String, beside changed: Member)
        throws -> String
    {
        let path = SeededClone.repository(relativePath, from: folder)
        let name = URL(filePath: path).lastPathComponent
        // CI clones repositories side by side, so also look next to the changed repository.
        let sibling = SeededClone.folder("../\(name)", from: changed.repository.path)
        for candidate in [path, sibling] where FileManager.default.fileExists(atPath: "\(candidate)/.git") {
            return candidate
        }
        let places = path == sibling ? path : "\(path) or \(sibling)"
        throw GateError("the lab's repository `\(relativePath)` is not at \(places); clone it there")
    }
}
