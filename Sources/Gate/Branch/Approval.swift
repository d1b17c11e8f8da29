import Evidence
import Foundation

/// The changed files that a person must approve.
struct Approval {
    /// Their paths, as the rules know them.
    let files: [String]
    /// The digest of their contents, which the person names.
    let digest: String
    /// What a key signs: these contents and modes, after the commits that have changed the files so far.
    ///
    /// So an approval is used up once the change is merged, and outlives the base's other commits.
    let subject: String

    /// Describes some changed files; nil if there are none.
    ///
    /// - Parameter outcome: What is approved together with them, such as a declared loss.
    init?(
        of files: [String], with outcome: [String] = [], in changed: LabRepositories.Member,
        clone: ChangedClone?
    ) throws {
        guard !files.isEmpty else { return nil }
        let repository = changed.repository
        let paths = Set(files).sorted()
        let own = paths.map { clone?.ownPath(of: $0) ?? $0 }
        self.files = paths
        let contents = try repository.digest(of: own, at: changed.head)
        digest =
            outcome.isEmpty
            ? contents : SourceDigest.of(content: Data(([contents] + outcome).joined(separator: "\n").utf8))
        let modes = try repository.line(["ls-tree", "--full-tree", changed.head, "--"] + own)
        let history = try repository.line(
            ["--literal-pathspecs", "rev-list", "--full-history", "--no-merges", changed.base, "--"] + own)
        let lines = paths + [digest, modes] + history.split(separator: "\n").map(String.init).sorted()
        subject = SourceDigest.of(content: Data(lines.joined(separator: "\n").utf8))
    }
}
