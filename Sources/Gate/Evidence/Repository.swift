import DrillManifest
import Evidence
import Foundation

/// A git repository of the lab; deciding changes none of its files and branches.
struct Repository {
    /// What git has printed about ids, which never changes.
    private final class Cache {
        var files: [String: [Git.File]] = [:]
        var ids: [String: [String: String]] = [:]
        var blobs: [String: Data] = [:]
    }

    /// Its top folder.
    let path: String
    private let cache = Cache()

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

    /// A commit on no branch that merges a base into a change, as CI does; the change itself if it has the base.
    func merging(_ base: (name: String, commit: String), into head: String) throws(GateError) -> String {
        guard !isAncestor(base.commit, of: head), (try? git("merge-base", base.commit, head)) != nil else {
            return head
        }
        guard let tree = try? line("merge-tree", "--write-tree", head, base.commit) else {
            throw GateError(
                "\(base.name) cannot be merged into the change automatically; run: git merge \(base.name)")
        }
        return try addCommit(of: tree, parents: [head, base.commit], message: "Merge the base")
    }

    /// Makes a commit on no branch, without the user's name, key and hooks.
    func addCommit(of tree: String, parents: [String], message: String) throws(GateError) -> String {
        let author = ["AUTHOR", "COMMITTER"].flatMap {
            [("GIT_\($0)_NAME", "drillctl"), ("GIT_\($0)_EMAIL", "drillctl@localhost")]
        }
        return try line(
            ["commit-tree", tree] + parents.flatMap { ["-p", $0] }, input: message + "\n",
            variables: Dictionary(uniqueKeysWithValues: author))
    }

    /// All files of a commit or a tree, with links and submodules.
    func files(at id: String) throws(GateError) -> [Git.File] {
        if id.allSatisfy(\.isHexDigit), let files = cache.files[id] { return files }
        do throws(Git.Failure) {
            let files = try Git(in: path).files(at: id)
            cache.files[id] = files
            cache.ids[id] = Dictionary(files.map { ($0.path, $0.id) }) { $1 }
            return files
        } catch {
            throw GateError("git ls-tree failed in \(path): \(error.said)")
        }
    }

    /// Reads all YAML files of a commit in one call, since they are about to be searched one by one.
    func preloadYAML(at commit: String) throws(GateError) {
        let ids = try regularFiles(at: commit).filter {
            $0.path.hasSuffix(".yml") || $0.path.hasSuffix(".yaml")
        }
        .map(\.id).filter { cache.blobs[$0] == nil }
        if !ids.isEmpty { cache.blobs.merge(zip(ids, try blobs(ids))) { $1 } }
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
        _ = try files(at: commit)
        let plain = file.split(separator: "/").filter { $0 != "." }.joined(separator: "/")
        guard let id = cache.ids[commit]?[plain] else { return nil }
        if cache.blobs[id] == nil { cache.blobs[id] = try git("cat-file", "blob", id) }
        return cache.blobs[id]
    }

    /// The paths of the files and folders directly in a folder at a commit.
    func names(in folder: String, at commit: String) throws(GateError) -> [String] {
        let listing = try git("ls-tree", "--full-tree", "--name-only", "-z", commit, "--", folder + "/")
        return listing.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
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
        _ arguments: [String], in folder: String, input: String? = nil,
        variables: [String: String] = [:]
    ) throws(GateError) -> Data {
        do throws(Git.Failure) {
            return try Git(in: folder).data(
                arguments, input: input, variables: variables)
        } catch {
            throw GateError(
                "git \(arguments.first { !$0.hasPrefix("-") } ?? "") failed in \(folder): \(error.said)")
        }
    }
}
