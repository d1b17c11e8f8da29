package import DrillLab
package import DrillManifest
import Foundation

/// The repositories of a lab as they were before a change, each checked out beside its working tree.
///
/// The user names the base of the repository that he is in. Of each other one, the uncommitted edits are part of the change.
/// That makes its verdict one of a dirty tree, so the gate never takes such a mix for the change of one repository.
package struct LabRevisions: Sendable {
    /// The base's commit, in the repository that the user is in.
    package private(set) var commit = ""
    /// What the user calls that commit, such as `origin/main`.
    package let name: String
    /// The project's base; nil if the project is taken as it is.
    package private(set) var project: BaseRevision?
    /// The bases of the clones that have changed, by their names.
    private(set) var clones: [String: BaseRevision] = [:]
    /// The files that differ, relative to the profile's files.
    package private(set) var files: [String] = []
    /// Whether the Ansible collection of the guard differs.
    package private(set) var hasOtherCollections = false

    /// Checks the bases out; ``remove()`` must follow.
    ///
    /// - Parameters:
    ///   - named: The base that the user has named; nil for that of the gate.
    ///   - here: The top folder of the repository that the user is in.
    ///   - mayBeSame: Whether the change is more than its files, so that none has to differ.
    /// - Throws: `DrillError` if there is no such base, or if nothing differs.
    package init(
        of profile: Profile, in checkout: Checkout, since named: String?, here: String?,
        mayBeSame: Bool = false
    ) throws {
        let all = profile.profileFiles.clones
        let own = all.first { Snapshot.original(of: $0.tree.folder) == here }
        if own == nil, let here,
            here != (try? WorkingTree.top(around: Snapshot.original(of: checkout.path))),
            FileManager.default.fileExists(atPath: "\(here)/\(ProjectLink.file)")
        {
            throw DrillError(
                "profile \(profile.name) does not seed \(here)",
                next:
                    "name it under `gitops.repositories`, or in a `git` step of `provision`")
        }
        let base: String
        (base, name) =
            try named.map { ($0, $0) }
            ?? Self.usualBase(in: own?.tree.folder ?? profile.folder, isOfProfile: own == nil)
        do {
            try addProject(checkout, of: profile, since: own == nil ? base : nil)
            for clone in all { try add(clone, since: clone.seed.name == own?.seed.name ? base : nil) }
        } catch {
            remove()
            throw error
        }
        guard files.isEmpty, !hasOtherCollections, !mayBeSame else { return }
        remove()
        let place = own?.tree.folder ?? "profile \(profile.name)"
        let others = all.isEmpty ? "" : ", and the lab's other repositories have no uncommitted edits"
        let inClone = all.isEmpty ? "" : "; to apply the commits of another repository, do that there"
        throw DrillError(
            "no file of \(place) differs from \(commit.prefix(12))\(others)",
            next: "edit one, or use --base to name the revision that production runs\(inClone)")
    }

    package func remove() {
        project?.remove()
        for clone in clones.values { clone.remove() }
    }

    /// The remote's default branch, so that the whole branch is the change; HEAD if there is no remote.
    private static func usualBase(in folder: String, isOfProfile: Bool) throws -> (
        revision: String, name: String
    ) {
        let branches = try Branches(in: folder)
        guard let remote = branches.remote else { return ("HEAD", "HEAD") }
        let git = Git(in: folder)
        let newest = try branches.base().commit
        let name = "\(remote)/\(branches.nameOfBase)"
        // Compared with the newest commit, a branch that is behind would seem to undo the work of others.
        let shared = git.answer(["merge-base", "HEAD", newest]) ?? newest
        if isOfProfile, git.answer(["cat-file", "-e", "\(shared):./\(ProfileManifest.fileName)"]) == nil {
            return ("HEAD", "HEAD, as the profile has not come from \(name)")
        }
        return (shared, shared == newest ? name : "this branch left \(name)")
    }

    /// - Parameter base: Nil if the user is in another repository.
    private mutating func addProject(_ checkout: Checkout, of profile: Profile, since base: String?)
        throws
    {
        guard base != nil || Self.hasEdits(checkout.path) else { return }
        let revision = try BaseRevision(base ?? "HEAD", of: checkout)
        let manifest = "\(checkout.relativePath(of: profile.folder))/\(ProfileManifest.fileName)"
        guard FileManager.default.fileExists(atPath: "\(revision.checkout.path)/\(manifest)") else {
            revision.remove()
            guard base != nil else { return }
            throw DrillError(
                "\(revision.commit.prefix(12)) has no profile \(profile.name), so there is no lab to apply a change to",
                next: "commit the profile first, or name a later commit with --base")
        }
        project = revision
        if base != nil { commit = revision.commit }
        func changed(below folder: String) -> [String] {
            revision.changed.compactMap { file in
                let path = "\(checkout.path)/\(file)"
                return path.hasPrefix("\(folder)/") ? String(path.dropFirst(folder.count + 1)) : nil
            }
        }
        files += changed(below: profile.manifest.files.folder)
        hasOtherCollections = !changed(below: checkout.ansibleCollections).isEmpty
    }

    /// - Parameter base: Nil if the user is in another repository.
    private mutating func add(_ clone: ProfileFiles.Clone, since base: String?) throws {
        guard base != nil || Self.hasEdits(clone.tree.folder) else { return }
        let revision = try BaseRevision(base ?? "HEAD", of: Checkout(path: clone.tree.folder))
        if base != nil { commit = revision.commit }
        // The link that `drillctl init` has written is no change, also before it is committed.
        let hadLink = FileManager.default.fileExists(atPath: "\(revision.checkout.path)/\(ProjectLink.file)")
        let changed = revision.changed.filter { hadLink || $0 != ProjectLink.file }
        guard !changed.isEmpty else { return revision.remove() }
        clones[clone.seed.name] = revision
        files += changed.map { "\(clone.seed.place)/\($0)" }
    }

    /// Whether a repository has a commit, and its working tree may differ from it.
    private static func hasEdits(_ folder: String) -> Bool {
        Git(in: folder).answer(["rev-parse", "--verify", "HEAD"]) != nil
            && WorkingTree.committedContent(of: folder) == nil
    }
}
