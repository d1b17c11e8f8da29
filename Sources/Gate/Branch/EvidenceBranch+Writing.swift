import DrillManifest
import Evidence
import Foundation

/// Adds commits to the local branch; the user's index and working tree stay as they are.
extension EvidenceBranch {
    /// Commits all that the chains of an evidence folder vouch for, unless the branch has exactly that.
    ///
    /// - Parameter screen: Gets the files that are new to the branch, and throws if they must not be on it.
    /// - Returns: Whether there was something to commit.
    /// - Throws: ``GateError`` if the evidence does not verify, or does not continue the branch's.
    func publish(
        _ store: EvidenceStore, signedBy key: SigningKey, trusting keys: Set<PublicKey>,
        screen: ([URL]) throws -> Void
    ) throws -> Bool {
        var (paths, heads, problems) = ([String](), [ChainHead](), losses(in: store, trusting: keys))
        for (part, folder) in [(store, ""), (store.mutations, "mutations/")] where part.hasChain {
            let trail = try EvidenceTrail(verifying: part.root)
            paths += trail.files.map { folder + $0 }
            heads += [trail.head].compactMap(\.self)
            problems += trail.problems.map(\.description)
        }
        if let problem = problems.first {
            throw GateError("\(store.root.path) does not verify, so it is not committed: \(problem)")
        }
        let last = sealOfTip(by: keys)
        guard !heads.isEmpty, last?.heads != heads else { return false }
        let known = Set(try last.map { try repository.files(at: $0.tree).map(\.path) } ?? [])
        try screen(paths.filter { !known.contains($0) }.map { store.root.appending(path: $0) })
        try commit(
            "Evidence: \(heads.map(\.count).reduce(0, +)) entries", tree: tree(of: paths, in: store.root),
            heads: heads, approval: nil, signedBy: key)
        return true
    }

    /// Commits an approval, with the evidence that a trusted key has signed last.
    func approve(
        _ digest: String, of files: [String], signedBy key: SigningKey, trusting keys: Set<PublicKey>
    )
        throws
    {
        let last = seals(by: keys).first
        try commit(
            "Approve \(files.joined(separator: ", "))", tree: last?.tree ?? repository.line("mktree"),
            heads: last?.heads ?? [], approval: digest, signedBy: key)
    }

    /// Has a plain `git push` carry the branch too; returns the command that does.
    ///
    /// Git's settings are left alone where that would change what `git push` does with the user's own branch.
    func letPushCarryIt() throws -> String {
        let remote = branches.remote ?? "origin"
        func setting(_ name: String) -> [Substring] {
            ((try? repository.line("config", "--get-all", name)) ?? "").split(separator: "\n")
        }
        // As a pattern, so that `git push` still works once the local branch is deleted.
        let (key, rule) = ("remote.\(remote).push", "\(Self.reference)*:\(Self.reference)*")
        if setting(key).contains(rule[...]) { return "git push" }
        guard !setting("remote.\(remote).url").isEmpty, setting(key).isEmpty,
            setting("remote.pushDefault").isEmpty,
            ["simple", "current"].contains(setting("push.default").last ?? "simple")
        else { return "git push \(remote) HEAD \(Self.name)" }
        for value in ["HEAD", rule] { _ = try repository.git("config", "--add", key, value) }
        return "git push"
    }

    /// Whether the remote lacks its newest commit.
    var isAhead: Bool { tip != branches.fetched(Self.name) }

    private func tree(of paths: [String], in folder: URL) throws -> String {
        let list = paths.map { "\(folder.path)/\($0)\n" }.joined()
        let ids = try repository.line("hash-object", "-w", "--no-filters", "--stdin-paths", input: list)
        let index = FileManager.default.temporaryDirectory.appending(path: "drill-index-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: index) }
        let variables = ["GIT_INDEX_FILE": index.path]
        let entries = zip(ids.split(separator: "\n"), paths).map { "100644 \($0)\t\($1)\n" }.joined()
        _ = try repository.line("update-index", "--index-info", input: entries, variables: variables)
        return try repository.line("write-tree", variables: variables)
    }

    private func commit(
        _ subject: String, tree: String, heads: [ChainHead], approval: String?, signedBy key: SigningKey
    ) throws {
        let parents = [tip].compactMap(\.self)
        let seal = EvidenceSeal(tree: tree, parents: parents, heads: heads, approval: approval)
        // The seal says who it was; git may know nobody, as in a Mac's VM.
        let author = ["AUTHOR", "COMMITTER"].flatMap {
            [("GIT_\($0)_NAME", "drillctl"), ("GIT_\($0)_EMAIL", "drillctl@localhost")]
        }
        let commit = try repository.line(
            ["commit-tree", tree] + parents.flatMap { ["-p", $0] },
            input: "\(subject.withoutControls)\n\n\(try seal.line(signedBy: key))\n",
            variables: Dictionary(uniqueKeysWithValues: author))
        _ = try repository.git("update-ref", Self.reference, commit, branches.commits[Self.reference] ?? "")
    }
}
