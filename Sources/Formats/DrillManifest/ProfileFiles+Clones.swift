import Foundation
package import StrictYAML

extension ProfileFiles {
    /// A seeded clone on this host.
    package struct Clone: Sendable {
        /// What evidence has in place of the content of a clone that differs from its commit.
        package static let edited = "edited"

        package let seed: SeededClone
        /// Its files, with their edits.
        package let tree: WorkingTree
        /// Git's id of these files when they were listed; nil if they were not those of a commit.
        fileprivate let listed: String?

        /// Git's id of its files, which verdicts are bound to, or ``edited``.
        ///
        /// A commit while the lab was being built is an edit too: nobody can tell which files the lab got.
        package var content: String {
            WorkingTree.committedContent(of: tree.folder).flatMap { $0 == listed ? $0 : nil } ?? Self.edited
        }

        /// The path in the clone of a file that is named as `~/lab` has it; nil if it is not the clone's.
        package func ownPath(of path: String) -> String? {
            guard path == seed.place || path.hasPrefix(seed.place + "/") else { return nil }
            return String(path.dropFirst(seed.place.count + 1))
        }
    }

    /// The same files with the clones that their manifest seeds.
    ///
    /// - Parameters:
    ///   - original: If the files are a copy, their original folder, beside which the clones are.
    ///   - copies: By a clone's name, a folder to take in its place.
    /// - Throws: `YAMLError` for a clone that is not there.
    package func withClones(of manifest: ProfileManifest, original: String?, copies: [String: String]) throws
        -> ProfileFiles
    {
        var files = self
        let own = ownPaths
        files.bindsClones = manifest.version.bindsClones
        files.clones = try SeededClone.all(in: manifest.document, among: own).map { seed in
            let path = copies[seed.name] ?? seed.worktree(from: original ?? folder)
            guard let top = try? WorkingTree.top(around: path) else {
                throw seed.node.error("there is no clone at this path: clone the repository to \(path)")
            }
            guard FileManager.default.fileExists(atPath: "\(path)/.git") else {
                throw seed.node.error(
                    "`\(seed.from)` is only a part of the repository \(top); name its top folder")
            }
            if let taken = own.first(where: { "\($0)/".hasPrefix("\(seed.place)/") || $0 == "clones" }) {
                throw seed.node.error(
                    "a sandbox has this clone at \(seed.place); move or rename your \(taken)")
            }
            return Clone(
                seed: seed, tree: try WorkingTree(of: top), listed: WorkingTree.committedContent(of: top))
        }
        return files
    }

    /// The files that are no clone's.
    package var ownPaths: [String] {
        tree?.paths ?? (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []
    }

    /// The files of all clones, as `~/lab` has them.
    package var pathsOfClones: [String] {
        clones.flatMap { clone in clone.tree.paths.map { "\(clone.seed.place)/\($0)" } }
    }

    /// The clone that has a file or folder, which is named as `~/lab` has it.
    package func clone(having path: String) -> Clone? { clones.first { $0.ownPath(of: path) != nil } }

    /// The path that a node names among its own files or those of a clone.
    package func pathInLab(_ node: YAMLNode) throws -> String {
        let written = try node.string()
        guard clone(having: written) != nil else { return try path(node) }
        guard FileManager.default.fileExists(atPath: hostPath(of: written)) else {
            throw node.error("`\(written)` does not exist")
        }
        return written
    }

    /// Where a file or folder of `~/lab` is on this host.
    package func hostPath(of path: String) -> String {
        clones.lazy.compactMap { clone in clone.ownPath(of: path).map { "\(clone.tree.folder)/\($0)" } }.first
            ?? "\(folder)/\(path)"
    }
}

extension WorkingTree {
    /// Git's id of the files of a repository's HEAD; nil if its working tree differs from them, or may.
    package static func committedContent(of top: String) -> String? {
        let status = [
            "--no-optional-locks", "status", "--porcelain", "--untracked-files=all",
            "--ignore-submodules=none",
        ]
        // `status` overlooks a file that is marked, for which `-v` prints an `S` or a small letter.
        guard (try? git(status, in: top)) == "", let marks = try? git(["ls-files", "-v"], in: top),
            marks.split(separator: "\n").allSatisfy({ $0.hasPrefix("H") })
        else { return nil }
        return try? git(["--no-replace-objects", "rev-parse", "--verify", "HEAD^{tree}"], in: top)
            .trimmingCharacters(in: .newlines)
    }
}
