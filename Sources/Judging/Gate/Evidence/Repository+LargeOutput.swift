import Basics
import Evidence
import Foundation

/// The git commands whose output may be of any size.
extension Repository {
    /// The limits of a diff, which has each changed file in full.
    static let largestDiff = (megabytes: 64, lines: 1_000_000)

    /// With these settings, git does not load a large file either, and its diff treats that file as binary.
    private static let settings = [
        "core.bigFileThreshold=\(LabFiles.largestTextInMegabytes)m", "core.packedGitWindowSize=16m",
        "core.packedGitLimit=32m",
    ].flatMap { ["-c", $0] }

    /// Passes each blob to `use` with its index in `ids`; only a blob of at most `largestKept` bytes has its content.
    func readBlobs(_ ids: [String], largestKept: Int, use: @escaping (Int, BlobReader.Blob) -> Void)
        throws(GateError)
    {
        guard !ids.isEmpty else { return }
        var reader = BlobReader(largestKept: largestKept)
        var count = 0
        let arguments = Self.settings + ["cat-file", "--buffer", "--batch=%(objectsize)"]
        _ = try? Git(in: path).data(arguments, input: ids.map { "\($0)\n" }.joined()) { piece in
            guard let blobs = reader.take(piece) else { return false }
            for blob in blobs {
                use(count, blob)
                count += 1
            }
            return true
        }
        guard count == ids.count else {
            throw GateError("git cannot read all files of a commit in \(path); fetch them, or run `git fsck`")
        }
    }

    /// Returns the diff between two commits, regardless of the user's git settings.
    ///
    /// A rename appears as a deletion and an addition, so that the diff shows the whole file. An edited file also
    /// appears in full, because rules with `wholeFile` read its unchanged lines.
    func change(from base: String, to head: String) throws(GateError) -> ChangeDiff {
        let arguments = [
            "diff", "--no-ext-diff", "--no-textconv", "--no-color", "--no-renames", "--full-index",
            "--src-prefix=a/", "--dst-prefix=b/", "--ignore-submodules=none", "--unified=100000000", base,
            head, "--",
        ]
        var diff = Data()
        var lines = 0
        var isTooLarge: Bool {
            diff.count > Self.largestDiff.megabytes << 20 || lines > Self.largestDiff.lines
        }
        do throws(Git.Failure) {
            _ = try Git(in: path).data(Self.settings + arguments) { piece in
                diff.append(piece.assumingMemoryBound(to: UInt8.self))
                lines += piece.lines.ranges.count
                return !isTooLarge
            }
        } catch {
            guard isTooLarge else { throw GateError("git diff failed in \(path): \(error.said)") }
        }
        guard !isTooLarge else {
            throw GateError(
                "at \(Self.lastPath(in: diff)), the changed files exceed the limit of \(Self.largestDiff.lines) lines or "
                    + "\(Self.largestDiff.megabytes) MB; split the change, or mark generated files with `-diff` in .gitattributes"
            )
        }
        return try ChangeDiff(diff: String(decoding: diff, as: UTF8.self))
    }

    /// The file whose lines are the last in a part of a diff.
    private static func lastPath(in diff: Data) -> String {
        let header = Data("diff --git ".utf8)
        let start = diff.range(of: Data("\n".utf8) + header, options: .backwards)?.upperBound ?? header.count
        let paths = String(decoding: diff[start...].prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
        return (try? QuotedPath.parseRepeated(paths[...])) ?? paths
    }
}
