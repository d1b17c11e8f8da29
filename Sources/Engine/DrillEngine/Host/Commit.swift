package import DrillManifest

/// The checkout's commit, and whether any file differs from it.
///
/// Evidence records both, because a verdict from a dirty tree does not prove that the commit works.
package struct Commit: Sendable, Equatable {
    /// The commit's id, or "unknown" outside of a repository.
    package let id: String
    /// Whether anything differs from that commit; true if that is unknown.
    package let dirty: Bool

    /// Reads the state of a checkout from git.
    package init(of checkout: Checkout) async {
        // Git blocks while it runs, so it gets a thread of its own.
        let state = await Git(in: checkout.path).offPool { git in
            let id = git.answer(["rev-parse", "HEAD"]) ?? "unknown"
            return (id: id, isDirty: Self.isDirty(checkout, asking: git))
        }
        id = state.id
        dirty = state.isDirty
    }

    private static func isDirty(_ checkout: Checkout, asking git: Git) -> Bool {
        // These options override the user's git settings, so that a new file always counts as a difference.
        let status = git.answer([
            "status", "--porcelain", "--untracked-files=all", "--ignore-submodules=none",
        ])
        // Git can be told to hide a new or edited file from `git status`. A drill would still compile or run that file.
        let hasHiddenNewFiles = hasUntrackedSources(checkout)
        let mayHaveHiddenEdits = hasMarkedFiles(checkout, asking: git)
        return status != "" || hasHiddenNewFiles || mayHaveHiddenEdits
    }

    /// Whether this tool's own repository has a source file that was never added to git; true if git fails.
    ///
    /// Unlike `git status`, this also finds a file that a personal setting hides, such as `.git/info/exclude`.
    private static func hasUntrackedSources(_ checkout: Checkout) -> Bool {
        // A user's repository needs no such search. There, a file that is hidden from `git status` is never copied into
        // the sandbox.
        let isUsersRepository = checkout.kind == .repository
        if isUsersRepository { return false }
        // A snapshot lacks such a file, but this program was compiled from the original.
        let git = Git(in: Snapshot.original(of: checkout.path))
        // Skip only the files that a `.gitignore` lists. Those rules are committed, so everyone can see them.
        let command = ["ls-files", "--others", "--exclude-per-directory=.gitignore", "--"]
        guard let untrackedFiles = git.answer(command + checkout.drilledFolders) else { return true }
        return !untrackedFiles.isEmpty
    }

    /// Whether git was told to ignore the edits of a tracked file in the folders that drills use; true if git fails.
    private static func hasMarkedFiles(_ checkout: Checkout, asking git: Git) -> Bool {
        guard let listing = git.answer(["ls-files", "-v", "--"] + checkout.drilledFolders) else {
            return true
        }
        // `-v` prints `S` for a file marked skip-worktree, and a lower-case letter for assume-unchanged.
        return listing.split(separator: "\n").contains { line in
            line.first == "S" || line.first?.isLowercase == true
        }
    }
}
