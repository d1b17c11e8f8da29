package import Foundation

/// The files of a profile that its verdicts are bound to: an edit of any of them outdates the verdicts.
///
/// The engine digests them in the working tree and the gate at a commit. Both ask this type which files those are.
package struct ProfileMaterials: Sendable, Equatable {
    /// The name of a profile's manifest.
    package static let manifest = "profile.yml"
    /// The folder of the Ansible collection that the plays of every profile use.
    package static let sharedFolder = "Ansible"

    /// What is left out of a profile's folder.
    ///
    /// A verdict is bound to one section of the runbook, not to all of it; `parity.yml` has a digest of its own; and
    /// `mine/` is ignored by git and hidden from drills.
    private static let unbound = ["CLUSTER_RECOVERY.md", "parity.yml", "mine"]

    /// The profile's folder, relative to the project's, such as `Fixtures/cluster`.
    package let folder: String

    /// In a user's own repository, where the profile's files begin: the profile's folder, or "" for the top folder.
    package let root: String?

    /// Whether the profile is in a user's own repository, which holds neither the drills' sources nor the harness's.
    package var isUsers: Bool { root != nil }

    /// Describes the materials of the profile in a folder, which is relative to the project's.
    package init(folder: String) {
        self.folder = folder
        root = nil
    }

    /// Describes the materials of a built-in profile.
    package init(profile: String) {
        self.init(folder: "Fixtures/\(profile)")
    }

    /// Describes the materials of a profile in a user's own repository.
    ///
    /// - Parameter coversRepository: Whether its manifest has the repository's top folder as its `root`.
    package init(named name: String, coversRepository: Bool) {
        folder = "drills/\(name)"
        root = coversRepository ? "" : folder
    }

    /// Makes a path that is written in the manifest relative to the project's top folder.
    package func path(_ written: String) -> String { root == "" ? written : "\(folder)/\(written)" }

    /// The digests of a profile in a user's own repository, from the regular files that its sandboxes see.
    ///
    /// - Parameter paths: These files, relative to the project's top folder.
    package func digests(of paths: [String], in project: String) throws -> Digests {
        try digests(of: paths, links: [:], in: project, stored: [:])
    }

    /// Like ``digests(of:in:)``, with the targets of symbolic links and git's stored content of converted files.
    package func digests(
        of paths: [String], links: [String: String], in project: String, stored: [String: Data]
    ) throws -> Digests {
        func content(_ path: String) throws -> Data {
            try stored[path] ?? SourceDigest.content(path, in: project)
        }
        let files = LabFiles(of: self, inProject: paths, links: links) { path in
            stored[path].map { String(decoding: $0, as: UTF8.self) }
                ?? LabFiles.text(ofFile: "\(project)/\(path)")
        }
        return Digests(
            plays: try SourceDigest.of(
                paths.filter(contains) + files.binding().map(path), in: project, stored: stored),
            parity: SourceDigest.of(content: try content("\(folder)/parity.yml")))
    }

    /// The digests of a profile in a working tree, for ``RunRecord/digests``: `plays` and `parity`.
    ///
    /// - Parameters:
    ///   - folder: the profile's folder, relative to the project's, such as `Fixtures/cluster`.
    ///   - project: the project's top folder.
    /// - Throws: ``EvidenceError`` with code `unreadable` if one of the files cannot be read.
    package static func digests(ofProfile folder: String, in project: String) throws -> Digests {
        try digests(ofProfile: folder, in: project, stored: [:])
    }

    /// Like ``digests(ofProfile:in:)``, with git's stored content of the files that it converts.
    package static func digests(ofProfile folder: String, in project: String, stored: [String: Data]) throws
        -> Digests
    {
        let path = "\(project)/\(folder)"
        func exists(_ path: String) -> Bool { FileManager.default.fileExists(atPath: path) }
        let materials = ProfileMaterials(folder: folder)
        let parity =
            exists("\(path)/parity.yml")
            ? SourceDigest.of(
                content: try stored["\(folder)/parity.yml"] ?? SourceDigest.content("parity.yml", in: path))
            : nil
        let roots =
            try Files.names(in: path).map { "\(folder)/\($0)" }.filter(materials.contains)
            + (exists("\(project)/\(sharedFolder)") ? [sharedFolder] : [])
        return Digests(plays: try SourceDigest.of(roots, in: project, stored: stored), parity: parity)
    }

    /// Whether a path, relative to the project, is one of the materials.
    package func contains(_ path: String) -> Bool {
        func isBelow(_ root: String) -> Bool { path == root || path.hasPrefix(root + "/") }
        guard !path.split(separator: "/").contains("__pycache__") else { return false }
        if let root {
            // Markdown is left out: the runbook's sections have their own digests, and `LabFiles` adds other exceptions.
            return (root.isEmpty || isBelow(root)) && !path.hasSuffix(".md") && !isBelow(".gate")
                && !isBelow("evidence") && path != "\(folder)/parity.yml"
        }
        return isBelow(Self.sharedFolder)
            || (isBelow(folder) && !Self.unbound.contains { isBelow("\(folder)/\($0)") })
    }
}
