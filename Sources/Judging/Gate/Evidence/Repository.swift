import DrillManifest
import Evidence
import Foundation

/// One of the git repositories from which the lab is built.
///
/// To make a decision, the gate changes neither the repository's working tree nor its branches.
struct Repository {
    /// Results of git commands, which can be kept because the object with a given id never changes.
    private final class Cache {
        /// The files of each commit or tree.
        var files: [String: [Git.File]] = [:]
        /// The blob id of each file, by commit and then by path.
        var ids: [String: [String: String]] = [:]
        /// The blobs that were read for their content, by their ids.
        var blobs: [String: BlobReader.Blob] = [:]
        /// The SHA-256 of each blob that was hashed, by its id.
        var digests: [String: String] = [:]
    }

    /// The repository's top folder.
    let path: String
    private let cache = Cache()

    /// Finds the repository that contains a folder.
    init(around folder: String) throws(GateError) {
        let top = try Repository.git(["rev-parse", "--show-toplevel"], in: folder)
        path = String(decoding: top, as: UTF8.self).trimmingCharacters(in: .newlines)
    }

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

    /// The id of a commit's tree, which is the same for two commits with the same files.
    func treeID(at commit: String) throws(GateError) -> String {
        try output("rev-parse", "--verify", "--end-of-options", "\(commit)^{tree}")
    }

    func isAncestor(_ commit: String, of other: String) -> Bool {
        (try? git("merge-base", "--is-ancestor", commit, other)) != nil
    }

    /// Merges a base into a change, as CI does, and returns the merge commit without moving any branch.
    ///
    /// Returns `head` itself if it already contains the base, or if the two have no common history.
    func merging(_ base: (name: String, commit: String), into head: String) throws(GateError) -> String {
        if isAncestor(base.commit, of: head) { return head }
        let hasCommonHistory = (try? git("merge-base", base.commit, head)) != nil
        guard hasCommonHistory else { return head }
        guard let tree = try? output("merge-tree", "--write-tree", head, base.commit) else {
            throw GateError(
                "\(base.name) cannot be merged into the change automatically; run: git merge \(base.name)")
        }
        return try addCommit(of: tree, parents: [head, base.commit], message: "Merge the base")
    }

    /// Creates a commit without moving any branch, and without using the user's name, signing key or hooks.
    func addCommit(of tree: String, parents: [String], message: String) throws(GateError) -> String {
        let identity = [
            "GIT_AUTHOR_NAME": "drillctl", "GIT_AUTHOR_EMAIL": "drillctl@localhost",
            "GIT_COMMITTER_NAME": "drillctl", "GIT_COMMITTER_EMAIL": "drillctl@localhost",
        ]
        let parentOptions = parents.flatMap { ["-p", $0] }
        return try output(["commit-tree", tree] + parentOptions, input: message + "\n", variables: identity)
    }

    /// All files of a commit or a tree, including symbolic links and submodules.
    func files(at id: String) throws(GateError) -> [Git.File] {
        // Only an object id is looked up in the cache, because a name such as `HEAD` can move.
        let isObjectID = id.allSatisfy(\.isHexDigit)
        if isObjectID, let files = cache.files[id] { return files }
        do throws(Git.Failure) {
            let files = try Git(in: path).files(at: id)
            cache.files[id] = files
            cache.ids[id] = Dictionary(files.map { ($0.path, $0.id) }) { _, last in last }
            return files
        } catch {
            throw GateError("git ls-tree failed in \(path): \(error.said)")
        }
    }

    /// Reads all YAML files of a commit into the cache with one git call, which is faster than a call for each file.
    func preloadYAML(at commit: String) throws(GateError) {
        let yamlFiles = try regularFiles(at: commit).filter { file in
            file.path.hasSuffix(".yml") || file.path.hasSuffix(".yaml")
        }
        try load(yamlFiles.map(\.id))
    }

    private func load(_ ids: [String]) throws(GateError) {
        let new = ids.distinct.filter { cache.blobs[$0] == nil }
        try readBlobs(new, largestKept: LabFiles.largestTextInMegabytes << 20) { [cache] index, blob in
            cache.blobs[new[index]] = blob
            cache.digests[new[index]] = blob.sha256
        }
    }

    /// The SHA-256 of those of some files that a commit has, by their paths.
    func digests(of files: [String], at commit: String) throws(GateError) -> [String: String] {
        _ = try self.files(at: commit)  // This fills `cache.ids`.
        let ids = cache.ids[commit] ?? [:]
        let new = files.compactMap { ids[$0] }.distinct.filter { cache.digests[$0] == nil }
        try readBlobs(new, largestKept: 0) { [cache] index, blob in cache.digests[new[index]] = blob.sha256 }
        return files.reduce(into: [:]) { digests, file in
            digests[file] = ids[file].flatMap { cache.digests[$0] }
        }
    }

    /// The text of a file at a commit; nil if there is no such file.
    func text(_ file: String, at commit: String) throws(GateError) -> String? {
        try contents(file, at: commit).map { String(decoding: $0, as: UTF8.self) }
    }

    /// The bytes of a file at a commit; nil if there is no such file.
    func contents(_ file: String, at commit: String) throws(GateError) -> Data? {
        _ = try files(at: commit)  // This fills `cache.ids`.
        let pathWithoutDots = file.split(separator: "/").filter { $0 != "." }.joined(separator: "/")
        guard let id = cache.ids[commit]?[pathWithoutDots] else { return nil }
        try load([id])
        guard let content = cache.blobs[id]?.content else {
            throw GateError("\(file) is larger than the limit of \(LabFiles.largestTextInMegabytes) MB")
        }
        return content
    }

    /// The paths of the files and folders directly in a folder at a commit.
    func names(in folder: String, at commit: String) throws(GateError) -> [String] {
        let listing = try git("ls-tree", "--full-tree", "--name-only", "-z", commit, "--", folder + "/")
        return listing.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
    }

    /// The digest of these files at a commit, which identifies the exact contents that a person approves.
    func digest(of files: [String], at commit: String) throws(GateError) -> String {
        let present = try digests(of: files, at: commit)
        return SourceDigest.of(Dictionary(files.map { ($0, present[$0] ?? "deleted") }) { first, _ in first })
    }

    func git(_ arguments: String...) throws(GateError) -> Data {
        try Self.git(arguments, in: path)
    }

    /// Runs git in the repository, and returns its output without line feeds at the beginning and the end.
    func output(_ arguments: String..., input: String? = nil, variables: [String: String] = [:])
        throws(GateError) -> String
    {
        try output(arguments, input: input, variables: variables)
    }

    func output(_ arguments: [String], input: String? = nil, variables: [String: String] = [:])
        throws(GateError) -> String
    {
        let printed = try Self.git(arguments, in: path, input: input, variables: variables)
        return String(decoding: printed, as: UTF8.self).trimmingCharacters(in: .newlines)
    }

    func outputLines(_ arguments: [String]) throws(GateError) -> [String] {
        try output(arguments).split(separator: "\n").map(String.init)
    }

    private static func git(
        _ arguments: [String], in folder: String, input: String? = nil,
        variables: [String: String] = [:]
    ) throws(GateError) -> Data {
        do throws(Git.Failure) {
            return try Git(in: folder).data(
                arguments, input: input, variables: variables)
        } catch {
            let subcommand = arguments.first { !$0.hasPrefix("-") } ?? ""
            throw GateError("git \(subcommand) failed in \(folder): \(error.said)")
        }
    }
}
