import Evidence
import Foundation

/// A request that a person approve some changed files, or the results of applying those files.
struct Approval {
    /// The paths of the files as the rules see them; a file of another repository begins with `clones/NAME/`.
    let files: [String]
    /// The digest of the files' contents, which the person passes to `--approve` or `--decided`.
    let digest: String
    /// The digest that a key signs to approve the files.
    ///
    /// It covers the files' contents, their modes, and their history in the base. Merging the change extends that history,
    /// so an approval works only once.
    let subject: String

    /// Computes the approval for some changed files; nil if `files` is empty.
    ///
    /// - Parameters:
    ///   - outcome: The results of `Apply` that are approved with the files, such as "`X` may be lost or changed".
    ///   - clone: Nil if the change is in the project itself. Otherwise each path begins with this clone's folder.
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

    /// Returns the `git ls-tree` output for some files, followed by the ids of their commits in the base.
    private static func modesAndHistory(of paths: [String], in changed: LabRepositories.Member) throws
        -> [String]
    {
        let listing = try changed.repository.output(["ls-tree", "--full-tree", changed.head, "--"] + paths)
        let commits = try changed.repository.outputLines(
            ["--literal-pathspecs", "rev-list", "--full-history", "--no-merges", changed.base, "--"] + paths)
        return [listing] + commits.sorted()
    }

    private static func digestOfLines(_ lines: [String]) -> String {
        SourceDigest.of(content: Data(lines.joined(separator: "\n").utf8))
    }
}
