import Evidence
import Foundation

/// A request that a person approve some changed files, or the results of applying those files.
struct Approval {
    /// The paths of the files; for a repository other than the project, they begin with `clones/NAME/`.
    let files: [String]
    /// The digest of the files' contents; a person approves them by passing it to `--approve` or `--decided`.
    let digest: String
    /// The digest that a key signs to approve the files.
    ///
    /// It is computed from the files' contents, their modes, and their git history on the target branch. Merging the
    /// change extends that history, so the digest changes. An old approval thus cannot be reused for a later change.
    let subject: String

    /// Computes the digests with which a person can approve some changed files; nil if `files` is empty.
    ///
    /// - Parameters:
    ///   - outcome: The effects that `drillctl apply` found and that need approval too, such as lost data.
    ///   - clone: The changed repository, such as an app's; nil if the change is in the project itself.
    static func describing(
        _ files: [String], with outcome: [String], in changed: LabRepositories.Member, clone: ChangedClone?
    ) throws -> Approval? {
        guard !files.isEmpty else { return nil }
        let paths = Set(files).sorted()
        let gitPaths = paths.map { clone?.pathInClone(of: $0) ?? $0 }
        let contentDigest = try changed.repository.digest(of: gitPaths, at: changed.head)
        let digestForUser = outcome.isEmpty ? contentDigest : digestOfLines([contentDigest] + outcome)
        let gitState = try modesAndHistory(of: gitPaths, in: changed)
        let digestToSign = digestOfLines(paths + [digestForUser] + gitState)
        return Approval(files: paths, digest: digestForUser, subject: digestToSign)
    }

    /// The history is included, so that an approval cannot be reused after the change has been merged.
    private static func modesAndHistory(of paths: [String], in member: LabRepositories.Member) throws
        -> [String]
    {
        let repository = member.repository
        let modesAndObjectIDs = try repository.output(["ls-tree", "--full-tree", member.head, "--"] + paths)
        let commitsBeforeChange = try repository.outputLines(
            ["--literal-pathspecs", "rev-list", "--full-history", "--no-merges", member.base, "--"] + paths)
        return [modesAndObjectIDs] + commitsBeforeChange.sorted()
    }

    private static func digestOfLines(_ lines: [String]) -> String {
        SourceDigest.of(content: Data(lines.joined(separator: "\n").utf8))
    }
}
