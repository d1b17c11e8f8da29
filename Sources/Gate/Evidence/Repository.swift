import DrillManifest
import Evidence
import Foundation

/// A git repository of the lab; deciding only reads it.
struct Repository {
    /// Its top folder.
    let path: String

    /// Finds the repository around a folder.
    init(around folder: String) throws(GateError) {
        let top = try Repository.git(["rev-parse", "--show-toplevel"], in: folder)
        path = String(decoding: top, as: UTF8.self).trimmingCharacters(in: .newlines)
    }

    /// The id of the commit that a revision names.
    func commit(_ revision: String) throws(GateError) -> String {
        do throws(GateError) {
            let id = try git("rev-parse", "--verify", "--quiet", "--end-of-options", "\(revision)^{commit}")
            return String(decoding: id, as: UTF8.self).trimmingCharacters(in: .newlines)
        } catch {
            throw GateError(
                "there is no commit \(revision) in \(path); fetch it (in CI with the whole history) or name another"
            )
        }
    }

    /// Git's id of all files of a commit.
    func content(at commit: String) throws(GateError) -> String {
        try line("rev-parse", "--verify", "--end-of-options", "\(commit)^{tree}")
    }

    /// Whether a commit is another one, or part of its history.
    func isAncestor(_ commit: String, of other: String) -> Bool {
        (try? git("merge-base", "--is-ancestor", commit, other)) != nil
    }

    /// The contents of files by their ids, in that order.
    func blobs(_ ids: [String]) throws(GateError) -> [Data] {
        var rest = try Self.git(
            ["cat-file", "--batch=%(objectsize)"], in: path, input: ids.map { "\($0)\n" }.joined()
        )[...]
        return try ids.map { id throws(GateError) in
            // SIZE, a line feed, the content and a line feed
            let header = rest.prefix { $0 != UInt8(ascii: "\n") }
            guard let size = Int(String(decoding: header, as: UTF8.self)) else {
                throw GateError("\(path) lacks the object \(id); fetch it")
            }
            defer { rest = rest.dropFirst(header.count + size + 2) }
            return Data(rest.dropFirst(header.count + 1).prefix(size))
        }
    }

    /// The text of a file at a commit; nil if there is no such file.
    func text(_ file: String, at commit: String) throws(GateError) -> String? {
        try contents(file, at: commit).map { String(decoding: $0, as: UTF8.self) }
    }

    func contents(_ file: String, at commit: String) throws(GateError) -> Data? {
        guard try !git("ls-tree", "--full-tree", commit, "--", file).isEmpty else { return nil }
        return try git("cat-file", "blob", "\(commit):\(file)")
    }

    /// The paths of the files and folders directly in a folder at a commit.
    func names(in folder: String, at commit: String) throws(GateError) -> [String] {
        let listing = try git("ls-tree", "--full-tree", "--name-only", "-z", commit, "--", folder + "/")
        return listing.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
    }

    /// The paths of the files that contain a text at a commit.
    func paths(at commit: String, containing text: String) throws(GateError) -> Set<String> {
        let options = [
            "--files-with-matches", "--fixed-strings", "--no-color", "--no-recurse-submodules", "-z",
        ]
        let listing = try Self.git(
            ["grep"] + options + ["-e", text, commit, "--"], in: path, succeeding: [0, 1])
        // COMMIT:PATH
        return Set(
            listing.split(separator: 0).map {
                String(decoding: $0.dropFirst(commit.utf8.count + 1), as: UTF8.self)
            })
    }

    /// What differs between two commits.
    ///
    /// Whatever git's settings are, a rename counts as a deletion and an addition, so that the diff has the whole file.
    /// Of an edited file it has all other lines as context, for the rules that look at them.
    func change(from base: String, to head: String) throws(GateError) -> Change {
        let diff = try git(
            "diff", "--no-ext-diff", "--no-textconv", "--no-color", "--no-renames", "--full-index",
            "--src-prefix=a/", "--dst-prefix=b/", "--ignore-submodules=none", "--unified=100000000", base,
            head, "--")
        return try Change(diff: String(decoding: diff, as: UTF8.self))
    }

    /// The digest of these files at a commit, which a person names to approve exactly these contents.
    func digest(of files: [String], at commit: String) throws(GateError) -> String {
        var digests: [String: String] = [:]
        for file in files {
            digests[file] = try contents(file, at: commit).map { SourceDigest.of(content: $0) } ?? "deleted"
        }
        return SourceDigest.of(digests)
    }

    func git(_ arguments: String...) throws(GateError) -> Data {
        try Self.git(arguments, in: path)
    }

    /// What git prints, without the last line feed.
    func line(_ arguments: String..., input: String? = nil, variables: [String: String] = [:])
        throws(GateError) -> String
    {
        try line(arguments, input: input, variables: variables)
    }

    func line(_ arguments: [String], input: String? = nil, variables: [String: String] = [:])
        throws(GateError) -> String
    {
        let printed = try Self.git(arguments, in: path, input: input, variables: variables)
        return String(decoding: printed, as: UTF8.self).trimmingCharacters(in: .newlines)
    }

    private static func git(
        _ arguments: [String], in folder: String, succeeding statuses: [Int32] = [0], input: String? = nil,
        variables: [String: String] = [:]
    ) throws(GateError) -> Data {
        do throws(Git.Failure) {
            return try Git(in: folder).data(
                arguments, succeeding: statuses, input: input, variables: variables)
        } catch {
            throw GateError(
                "git \(arguments.first { !$0.hasPrefix("-") } ?? "") failed in \(folder): \(error.said)")
        }
    }
}
