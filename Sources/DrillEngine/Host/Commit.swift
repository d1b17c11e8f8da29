public import DrillManifest

/// The checkout's commit, and whether any file differs from it: evidence of a dirty tree is worth less, and says so.
public struct Commit: Sendable, Equatable {
    /// The commit's id, or "unknown" outside of a repository.
    public let id: String
    /// Whether anything differs from that commit; true if that is unknown.
    public let dirty: Bool

    /// Asks git.
    public init(of checkout: Checkout) async {
        (id, dirty) = await Git(in: checkout.path).offPool { git in
            (git.answer(["rev-parse", "HEAD"]) ?? "unknown", Self.isDirty(checkout, asking: git))
        }
    }

    private static func isDirty(_ checkout: Checkout, asking git: Git) -> Bool {
        // These options override the user's git settings, so that a new file always counts as a difference.
        let shown = git.answer(["status", "--porcelain", "--untracked-files=all", "--ignore-submodules=none"])
        // Files in these folders are compiled or run even if the user hides them from git. So look for new files that
        // personal excludes hide, and for marked files, for which `-v` prints an `S` or a lower-case letter.
        let folders = ["--"] + checkout.drilledFolders
        // Of a user's own repository, a sandbox sees nothing that git overlooks.
        let hidden =
            checkout.kind == .repository
            ? "" : git.answer(["ls-files", "--others", "--exclude-per-directory=.gitignore"] + folders)
        let isMarked = git.answer(["ls-files", "-v"] + folders)?.split(separator: "\n").contains { line in
            line.first == "S" || line.first?.isLowercase == true
        }
        return shown != "" || hidden != "" || isMarked != false
    }
}
