import Foundation

/// The branches of a repository, and those of its remote as they were last fetched.
package struct Branches: Sendable {
    /// The commit of each branch, by full name such as `refs/heads/main`, so that a tag is never taken for a branch.
    package let commits: [String: String]
    /// `origin`, or else the only remote; nil if there is neither.
    package let remote: String?
    private let folder: String

    /// Reads the branches from git without contacting a server.
    package init(in folder: String) throws {
        let lines = try WorkingTree.git(
            ["for-each-ref", "--format=%(refname) %(objectname)", "refs/heads", "refs/remotes"], in: folder
        ).split(separator: "\n").map { $0.split(separator: " ").map(String.init) }
        commits = Dictionary(uniqueKeysWithValues: lines.map { ($0[0], $0[1]) })
        let remotes = Set(
            commits.keys.filter { $0.hasPrefix("refs/remotes/") }.map { String($0.split(separator: "/")[2]) })
        remote = remotes.contains("origin") ? "origin" : remotes.count == 1 ? remotes.first : nil
        self.folder = folder
    }

    /// The commit of a branch of the remote; nil if it has no such branch.
    package func fetched(_ branch: String) -> String? {
        remote.flatMap { commits["refs/remotes/\($0)/\(branch)"] }
    }

    /// The remote's URL; nil if there is no remote.
    package var remoteURL: String? { line("config", "remote.\(remote ?? "origin").url") }

    /// The name that the default branch has on the remote, or will have after the first push.
    package var nameOfBase: String {
        let name = (try? base().name) ?? "HEAD"
        let whole = line("symbolic-ref", name.hasSuffix("/HEAD") ? "refs/remotes/\(name)" : name) ?? name
        return whole.replacing(/^(refs\/heads\/|(refs\/remotes\/)?[^\/]+\/)/, with: "")
    }

    private func line(_ arguments: String...) -> String? {
        Git(in: folder).answer(arguments)
    }

    /// The remote's default branch, or without a remote `main` or `master`.
    ///
    /// - Throws: ``DrillError`` if there is none.
    package func base() throws(DrillError) -> (name: String, commit: String) {
        for name in ["HEAD", "main", "master"] {
            if let remote, let commit = fetched(name) { return ("\(remote)/\(name)", commit) }
            if remote == nil, let commit = commits["refs/heads/\(name)"] { return (name, commit) }
        }
        throw DrillError(
            "\(folder) has no default branch",
            next: "name it there with `git remote set-head \(remote ?? "origin") BRANCH`")
    }
}
