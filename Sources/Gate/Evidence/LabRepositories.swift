import DrillManifest
import Evidence
import Foundation
import StrictYAML

/// The repositories of a lab: the one with the change as its HEAD has it, and the others as their base branches do.
struct LabRepositories {
    /// One of them, with the commits that stand for it before and after the change.
    struct Member {
        let repository: Repository
        /// What messages call its base.
        let baseName: String
        let base: String
        /// For the changed repository, HEAD with the base merged in.
        let head: String

        /// Whether a commit is in its history; another one may be on this machine alone, as after an amend.
        func reaches(_ commit: String) -> Bool {
            commit.allSatisfy(\.isHexDigit)
                && [head, base].contains { repository.isAncestor(commit, of: $0) }
        }
    }

    /// The one that the gate was started in.
    let changed: Member
    /// The one with the profiles and the gate's files.
    let project: Member

    var isProjectChanged: Bool { project.repository.path == changed.repository.path }

    /// Finds the repository around a folder, and the project that its base names.
    ///
    /// - Parameter revision: Its base; nil for its default branch.
    init(around folder: String, base revision: String?) throws {
        let repository = try Repository(around: folder)
        let base =
            try revision.map { (name: $0, commit: try repository.commit($0)) }
            ?? Branches(in: repository.path).base()
        changed = Member(
            repository: repository, baseName: base.name, base: base.commit,
            head: try repository.merging(base, into: repository.commit("HEAD")))
        guard let link = try repository.text(ProjectLink.file, at: changed.base) else {
            if try repository.text(GateConfiguration.rulesFile, at: changed.base) == nil,
                try repository.text(ProjectLink.file, at: changed.head) != nil
            {
                throw GateError(
                    "\(base.name) has no \(ProjectLink.file), and a change cannot choose its "
                        + "project; merge that file into the base branch first")
            }
            project = changed
            return
        }
        project = try Self.member(at: ProjectLink.path(in: link), from: repository.path, beside: changed)
    }

    /// One digest for the files of a profile's lab, with the changed repository at a commit and the others at their base.
    func digest(ofLab profile: String, at commit: String) throws -> String? {
        let ofProject = isProjectChanged ? commit : project.base
        // A clone that the change removes need not be here.
        let clones = try (try? clones(of: profile, at: ofProject))?.mapValues {
            try $0.repository.content(at: $0.repository.path == changed.repository.path ? commit : $0.base)
        }
        return Digests.lab(
            plays: try project.repository.subjects(at: ofProject, profile: profile)[.plays], clones: clones)
    }

    /// The clones that each profile seeds at a commit of the project, by their names.
    func clones(of configuration: GateConfiguration, at commit: String) throws -> [String: [String: Member]] {
        try configuration.manifestProfiles.reduce(into: [:]) { $0[$1] = try clones(of: $1, at: commit) }
    }

    private func clones(of profile: String, at commit: String) throws -> [String: Member] {
        let repository = project.repository
        let materials = project.repository.profile(profile, at: commit)
        let root = materials.path("")
        let file = "\(materials.folder)/\(ProfileManifest.fileName)"
        // No drill runs with a manifest that cannot be read, so no verdict could count for it.
        guard
            let manifest = try? repository.text(file, at: commit).map({
                try YAMLNode(parsing: $0, file: file)
            })
        else { return [:] }
        // The engine sees the files of a submodule.
        let own = try repository.files(at: commit).filter { $0.path.hasPrefix(root) }
            .map { String($0.path.dropFirst(root.count)) + ($0.mode == "160000" ? "/" : "") }
        return try ((try? SeededClone.all(in: manifest, among: own)) ?? []).reduce(into: [:]) {
            $0[$1.name] = try Self.member(at: $1.from, from: "\(repository.path)/\(root)", beside: changed)
        }
    }

    /// The repository at a written path, or else the one of that name beside the changed one, where CI has it.
    private static func member(at written: String, from folder: String, beside changed: Member) throws
        -> Member
    {
        let path = SeededClone.repository(written, from: folder)
        let sibling = SeededClone.folder(
            "../\(URL(filePath: path).lastPathComponent)", from: changed.repository.path)
        guard
            let top = [path, sibling].first(where: { FileManager.default.fileExists(atPath: "\($0)/.git") })
        else {
            let places = path == sibling ? path : "\(path) or \(sibling)"
            throw GateError("the lab's repository `\(written)` is not at \(places); clone it there")
        }
        let repository = try Repository(around: top)
        // The change may be in another worktree of it.
        if Git(in: top).commonFolder == Git(in: changed.repository.path).commonFolder { return changed }
        let base = try Branches(in: repository.path).base()
        return Member(repository: repository, baseName: base.name, base: base.commit, head: base.commit)
    }
}
