import Foundation
import Synchronization

/// This process's copy of the user's repositories, from which a run reads all files.
///
/// Each repository is copied once, with its index and its branches, so git answers for the copy as it did for the
/// original at that moment. A copy has its original's whole path below one temporary folder.
package enum Snapshot {
    private static let name = "/drillctl-snapshot"
    private static let state = Mutex<(folder: TemporaryFolder, root: String)?>(nil)
    private static let copying = Mutex(())
    private static let isLeft = Atomic(false)

    /// Whether a path is in the snapshot.
    package static func contains(_ path: String) -> Bool { original(of: path) != path }

    /// A path of the snapshot as the user knows it, also within a message; any other text stays as it is.
    package static func original(of text: String) -> String {
        state.withLock { $0?.root }.map { text.replacing($0, with: "") } ?? text
    }

    /// Returns the place of a folder in the snapshot, and copies its repository unless that has been done.
    ///
    /// - Throws: ``DrillError`` if the folder is in no git repository.
    package static func place(of folder: String) throws -> String {
        let top = try WorkingTree.top(around: folder)
        let below = Git(in: folder).answer(["rev-parse", "--show-prefix"]) ?? ""
        let root = try root()
        try copying.withLock { _ in
            do { try copy(repository: top, to: root + top) } catch {
                // Half a copy must not pass for a whole one.
                try? FileManager.default.removeItem(atPath: root + top)
                throw error
            }
        }
        return root + "\(top)/\(below)".dropLast()
    }

    /// Adds files that git ignores to a folder of the snapshot; the paths are relative to that folder.
    package static func add(_ paths: [String], to folder: String) throws {
        let missing = Set(paths).filter { !FileManager.default.fileExists(atPath: "\(folder)/\($0)") }
        try copy(Array(missing), from: original(of: folder), to: folder)
    }

    /// Copies the snapshot of another process, which may end first, and returns the new place of one of its folders.
    package static func adopt(_ folder: String) throws -> String {
        let other = folder.components(separatedBy: name + "/")[0] + name
        let root = try root()
        try FileManager.default.copyItem(atPath: other, toPath: root)
        return root + folder.dropFirst(other.count)
    }

    /// Removes the snapshot; only a process that ends without `exit` has to call this.
    package static func remove() {
        if !isLeft.load(ordering: .relaxed) { state.withLock { $0?.folder }?.remove() }
    }

    /// Leaves the removal, which can take seconds, to a process that calls ``TemporaryFolder/removeLeftovers(in:)``.
    package static func leaveBehind() { isLeft.store(true, ordering: .relaxed) }

    private static func root() throws -> String {
        try state.withLock { state in
            if let state { return state.root }
            let folder = try TemporaryFolder()
            // Git names folders without links.
            let root = folder.url.resolvingSymlinksInPath().path + name
            state = (folder, root)
            atexit { Snapshot.remove() }
            return root
        }
    }

    private static func copy(repository top: String, to target: String) throws {
        let files = FileManager.default
        guard !files.fileExists(atPath: "\(target)/.git") else { return }
        let git = Git(in: top)
        let own = git.answer(["rev-parse", "--absolute-git-dir"]) ?? "\(top)/.git"
        try copy(gitFolder: own, to: "\(target)/.git")
        if let common = git.commonFolder, files.fileExists(atPath: "\(own)/commondir") {
            // A further worktree has only its HEAD and its index to itself.
            try copy(gitFolder: common, to: "\(target)/.git/common")
            try Data("common\n".utf8).write(to: URL(filePath: "\(target)/.git/commondir"))
        }
        // The configuration of a submodule names the original's working tree.
        _ = Git(in: "/").answer(["config", "--file", "\(target)/.git/config", "--unset", "core.worktree"])

        let tree = try WorkingTree(of: top)
        try copy(tree.paths.filter { !tree.ofSubmodules.contains($0) }, from: top, to: target)
        for entry in try git.entries(["ls-files", "--stage", "-z"]) where entry.hasPrefix("160000 ") {
            let path = entry.drop { $0 != "\t" }.dropFirst()
            try files.createDirectory(atPath: "\(target)/\(path)", withIntermediateDirectories: true)
            guard files.fileExists(atPath: "\(top)/\(path)/.git") else { continue }
            try copy(repository: "\(top)/\(path)", to: "\(target)/\(path)")
        }
        // Otherwise each later question would make git read all files again.
        _ = Git(in: target).answer(["-c", "core.hooksPath=/dev/null", "update-index", "-q", "--refresh"])
    }

    /// Copies what a checkout, a commit or a fetch replaces, and links the rest, such as objects and git-crypt's keys.
    private static func copy(gitFolder: String, to target: String) throws {
        let files = FileManager.default
        try files.createDirectory(atPath: target, withIntermediateDirectories: true)
        for name in try files.contentsOfDirectory(atPath: gitFolder) where !name.hasSuffix(".lock") {
            let source = URL(filePath: "\(gitFolder)/\(name)").resolvingSymlinksInPath().path
            let type = (try? files.attributesOfItem(atPath: source))?[.type] as? FileAttributeType
            if type == .typeRegular || ["refs", "reftable"].contains(name) {
                try copy(item: source, to: "\(target)/\(name)")
            } else {
                try files.createSymbolicLink(atPath: "\(target)/\(name)", withDestinationPath: source)
            }
        }
    }

    private static func copy(_ paths: [String], from folder: String, to target: String) throws {
        for parent in Set(paths.map(\.parent)) {
            try FileManager.default.createDirectory(
                atPath: "\(target)/\(parent)", withIntermediateDirectories: true)
        }
        for path in paths {
            try copy(item: "\(folder)/\(path)", to: "\(target)/\(path)")
        }
    }

    private static func copy(item: String, to target: String) throws {
        do {
            try FileManager.default.copyItem(atPath: item, toPath: target)
        } catch  where !FileManager.default.fileExists(atPath: item) {
            // It has just been deleted. If the commit has it, git finds that the copy differs.
        }
    }
}
