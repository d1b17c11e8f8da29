import Evidence
import Foundation

/// The changed files that a person must approve.
struct Approval {
    /// The paths of the files, in the form that the rules match.
    let files: [String]
    /// The digest of the files' contents, which the person passes to `--approve` or `--decided`.
    let digest: String
    /// The digest that a key signs, which covers the files' contents, their modes and their history in the base.
    ///
    /// Merging the change extends that history, so the approval cannot be used twice. Commits that change other
    /// files leave the approval valid.
    let subject: String

    /// Computes the approval for some changed files; nil if `files` is empty.
    ///
    /// - Parameter outcome: The results of `Apply` that are approved with the files, such as a declared loss.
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
