import Evidence
import Foundation

/// A request that a person approve some changed files, or the results of applying those files.
struct Approval {
    /// The paths of the files as the rules see them; a file of another repository begins with `clones/NAME/`.
    let files: [String]
    /// The digest of the files' contents, which the person passes to `--approve` or `--decided`.
    let digest: String
    /// The digest that a key signs; it covers the files' contents and modes, and the base's commits that edit the files.
    ///
    /// Merging the change adds such a commit to the base, so the approval cannot be used twice. Commits that change
    /// other files leave the approval valid.
    let subject: String

    /// Computes the approval for some changed files; nil if `files` is empty.
    ///
    /// - Parameter outcome: The results of `Apply` that are approved with the files, such as "`X` may be lost or changed".
    static func describing(
        _ files: [String], with outcome: [String], in changed: LabRepositories.Member, clone: ChangedClone?
    ) throws -> Approval? {
        guard !files.isEmpty else { return nil }
        let repository = changed.repository
        let paths = Set(files).sorted()
        let gitPaths = paths.map { clone?.pathInClone(of: $0) ?? $0 }
        let contentDigest = try repository.digest(of: gitPaths, at: changed.head)
        let digest = outcome.isEmpty ? contentDigest : digestOfLines([contentDigest] + outcome)
        let modes = try repository.output(["ls-tree", "--full-tree", changed.head, "--"] + gitPaths)
        let history = try repository.outputLines(
            ["--literal-pathspecs", "rev-list", "--full-history", "--no-merges", changed.base, "--"]
                + gitPaths)
        let subject = digestOfLines(paths + [digest, modes] + history.sorted())
        return Approval(files: paths, digest: digest, subject: subject)
    }

    private static func digestOfLines(_ lines: [String]) -> String {
        SourceDigest.of(content: Data(lines.joined(separator: "\n").utf8))
    }
}
