import Foundation
package import StrictYAML

/// Another repository of the lab, which a `git` step of `provision` or `gitops.repositories` names.
///
/// The engine reads clones from a working tree and the gate from a commit, so both use this type.
package struct SeededClone: Sendable {
    /// The `from` of the first step that names the clone.
    package let node: YAMLNode
    /// The clone's path as written in the manifest.
    package let from: String
    /// The name of the clone's folder.
    package let name: String

    /// The folder of the clone's files, `clones/NAME`, as used in `~/lab`, in `changes` and in the gate's rules.
    package var place: String { Self.place(of: name) }

    package static func place(of name: String) -> String { "clones/\(name)" }

    /// The clones of a manifest.
    ///
    /// - Parameter paths: The profile's own files. A folder that contains some of them is not a clone.
    package static func all(in manifest: YAMLNode, among paths: [String]) throws(YAMLError) -> [SeededClone] {
        let keys = try manifest.anyMapping()
        var folders = try keys["gitops"]?.anyMapping()["repositories"]?.entries().map(\.value) ?? []
        for step in keys["provision"]?.oneOrMany() ?? [] {
            if let node = try step.anyMapping()["git"]?.anyMapping().require("from") { folders.append(node) }
        }
        var clones: [SeededClone] = []
        for node in folders {
            let from = try node.string()
            guard !isOwn(from, among: paths), !clones.contains(where: { $0.from == from }) else { continue }
            guard let name = from.split(separator: "/").last.map(String.init),
                name.wholeMatch(of: /[A-Za-z0-9_][A-Za-z0-9_.-]*/) != nil
            else {
                throw node.error("`\(from)` must end in the name of the clone's folder, such as ../charts")
            }
            if let other = clones.first(where: { $0.name == name }) {
                throw node.error("`\(other.from)` has the same name; rename the folder of one of them")
            }
            clones.append(SeededClone(node: node, from: from, name: name))
        }
        return clones
    }

    /// Whether a `from` is a folder of the profile's own files, to which verdicts are bound anyway.
    package static func isOwn(_ from: String, among paths: [String]) -> Bool {
        let parts = from.split(separator: "/").filter { $0 != "." }
        guard !from.hasPrefix("/"), !from.hasPrefix("~") else { return false }
        return parts.isEmpty || paths.contains { $0.hasPrefix(parts.joined(separator: "/") + "/") }
    }

    /// Resolves the path of a repository, as written in a file, from the folder `other`.
    ///
    /// A worktree can be anywhere, so a path that does not exist from there is resolved from the main worktree.
    package static func repository(_ written: String, from other: String) -> String {
        let path = folder(written, from: other)
        let git = Git(in: other)
        guard !FileManager.default.fileExists(atPath: path), let main = git.worktrees.first,
            let below = git.answer(["rev-parse", "--show-prefix"])
        else { return path }
        return folder(written, from: "\(main)/\(below)")
    }

    /// The folder to read the clone from; if the user is inside one of the clone's worktrees, it is that worktree.
    func worktree(from other: String) -> String {
        let path = Self.repository(from, from: other)
        let all = Git(in: path).worktrees
        guard all.count > 1, FileManager.default.fileExists(atPath: "\(path)/.git"),
            let here = try? WorkingTree.top(around: FileManager.default.currentDirectoryPath),
            all.contains(here),
            here != (try? WorkingTree.top(around: other))
        else { return path }
        return here
    }

    /// Resolves a path to a folder on the host; the path may begin with `~` or be relative to `other`.
    package static func folder(_ written: String, from other: String) -> String {
        let path = NSString(string: written).expandingTildeInPath
        return (path.hasPrefix("/") ? URL(filePath: path) : URL(filePath: other).appending(path: path))
            .standardized.path
    }
}
