public import DrillManifest

/// The checkout's commit, and whether any file differs from it.
///
/// Evidence records both, because a verdict from a dirty tree does not prove that the commit works.
public struct Commit: Sendable, Equatable {
    /// The commit's id, or "unknown" outside of a repository.
    public let id: String
    /// Whether anything differs from that commit; true if that is unknown.
    public let dirty: Bool

    /// Reads the state of a checkout from git.
    public init(of checkout: Checkout) async {
        (id, dirty) = await Git(in: checkout.path).offPool { git in
            (git.answer(["rev-parse", "HEAD"]) ?? "unknown", Self.isDirty(checkout, asking: git))
        }
    }

    private static func isDirty(_ checkout: Checkout, asking git: Git) -> Bool {
        // These options override the user's git settings, so that a new file always counts as a difference.
        let status = git.answer([
            "status", "--porcelain", "--untracked-files=all", "--ignore-submodules=none",
        ])
        // Files in the drilled folders are compiled or run even if the user has hidden them from `git status`.
        let hasExcluded = hasExcludedFiles(checkout, asking: git)
        let hasMarked = hasMarkedFiles(checkout, asking: git)
        return status != "" || hasExcluded || hasMarked
    }

    /// Whether the drilled folders have new files that no `.gitignore` covers; true if git fails.
    ///
    /// This also finds the files that the user's personal exclude rules hide from `git status`.
    private static func hasExcludedFiles(_ checkout: Checkout, asking git: Git) -> Bool {
        // In a user's own repository, such files do not matter, because they are not given to the sandbox.
        if checkout.kind == .repository { return false }
        let command = ["ls-files", "--others", "--exclude-per-directory=.gitignore", "--"]
        return git.answer(command + checkout.drilledFolders) != ""
    }

    /// Whether a file in the drilled folders is marked so that git ignores its edits; true if git fails.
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
