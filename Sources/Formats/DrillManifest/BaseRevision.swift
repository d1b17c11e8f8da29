import Foundation

/// A project as one of its commits has it, checked out beside the working tree.
package struct BaseRevision: Sendable {
    /// The commit's id.
    package let commit: String
    /// The temporary checkout of the commit.
    package let checkout: Checkout
    /// The files that differ in the working tree, relative to the project; new and deleted ones too.
    package let changed: [String]
    private let folder: TemporaryFolder

    /// Checks a revision out into a temporary folder, and leaves the project's own repository as it is.
    ///
    /// - Throws: ``DrillError`` if there is no such commit.
    package init(_ revision: String, of project: Checkout) throws {
        func git(_ arguments: String..., in folder: String = project.path) throws -> String {
            try WorkingTree.git(arguments, in: folder).trimmingCharacters(in: .newlines)
        }
        let top = try WorkingTree.top(around: project.path)
        guard let commit = try? git("rev-parse", "--verify", "--end-of-options", "\(revision)^{commit}")
        else {
            throw DrillError(
                "there is no commit \(revision) in \(top)", next: "fetch it, or name another with --base")
        }
        self.commit = commit
        changed = try [
            git("diff", "--name-only", "--no-renames", "--relative", "-z", commit, "--"),
            git("ls-files", "--others", "--exclude-standard", "-z"),
        ].flatMap { $0.split(separator: "\0") }.map(String.init).sorted()
        folder = try TemporaryFolder()
        let copy = "\(folder.path)/project"
        do {
            _ = try git("clone", "--quiet", "--shared", "--no-checkout", "--", top, copy)
            _ = try git("-c", "core.hooksPath=/dev/null", "checkout", "--quiet", "--detach", commit, in: copy)
            let place = URL(filePath: copy).appending(path: try git("rev-parse", "--show-prefix"))
            checkout = Checkout(path: place.standardizedFileURL.path)
        } catch {
            folder.remove()
            throw error
        }
    }

    package func remove() { folder.remove() }
}
