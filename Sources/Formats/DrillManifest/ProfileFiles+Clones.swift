import Foundation
package import StrictYAML

extension ProfileFiles {
    /// A seeded clone on this host.
    package struct Clone: Sendable {
        /// The value that evidence records as ``content`` when a clone differs from its commit.
        package static let edited = "edited"

        package let seed: SeededClone
        /// The clone's files, including uncommitted edits.
        package let tree: WorkingTree
        /// Git's tree id of the clone, which verdicts are bound to, or ``edited``.
        package let content: String

        /// Turns a path in `~/lab` into one in the clone, `clones/app/a.yml` into `a.yml`; nil if it is outside the clone.
        package func ownPath(of path: String) -> String? {
            guard path == seed.place || path.hasPrefix(seed.place + "/") else { return nil }
            return String(path.dropFirst(seed.place.count + 1))
        }
    }

    /// The same files with the clones that their manifest seeds.
    ///
    /// - Parameters:
    ///   - original: If the files are a copy, their original folder, from which the paths of the clones start.
    ///   - copies: Folders to use instead of clones, keyed by the clone's name.
    /// - Throws: `YAMLError` for a clone that is not there.
    package func withClones(of manifest: ProfileManifest, original: String?, copies: [String: String]) throws
        -> ProfileFiles
    {
        var files = self
        let own = ownPaths
        let origin = original ?? folder
        files.clones = try SeededClone.all(in: manifest.document, among: own).map { seed in
            let path = copies[seed.name] ?? seed.worktree(from: Snapshot.original(of: origin))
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
            let needsCopy = Snapshot.contains(origin) && copies[seed.name] == nil
            let tree = try WorkingTree(of: needsCopy ? Snapshot.place(of: top) : top)
            let content = WorkingTree.committedContent(of: tree.folder) ?? Clone.edited
            return Clone(seed: seed, tree: tree, content: content)
        }
        return files
    }

    /// The paths of the profile's files, without those of the clones.
    package var ownPaths: [String] {
        tree?.paths ?? (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []
    }

    /// The paths of all clones' files, relative to `~/lab`.
    package var pathsOfClones: [String] {
        clones.flatMap { clone in clone.tree.paths.map { "\(clone.seed.place)/\($0)" } }
    }

    /// The clone that contains a path, which is relative to `~/lab`.
    package func clone(having path: String) -> Clone? { clones.first { $0.ownPath(of: path) != nil } }

    /// The path that a node names, checked against the profile's own files and those of the clones.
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
    /// Git's tree id of a repository's HEAD; nil if the working tree differs from HEAD or might differ.
    package static func committedContent(of top: String) -> String? {
        let status = [
            "--no-optional-locks", "status", "--porcelain", "--untracked-files=all",
            "--ignore-submodules=none",
        ]
        // `status` skips files marked skip-worktree (`S` in `ls-files -v`) or assume-unchanged (a lowercase letter).
        guard (try? git(status, in: top)) == "", let marks = try? git(["ls-files", "-v"], in: top),
            marks.split(separator: "\n").allSatisfy({ $0.hasPrefix("H") })
        else { return nil }
        return try? git(["--no-replace-objects", "rev-parse", "--verify", "HEAD^{tree}"], in: top)
            .trimmingCharacters(in: .newlines)
    }
}
