import DrillManifest
import Evidence
import Foundation

/// Adds commits to the local branch; the user's index and working tree stay as they are.
extension EvidenceBranch {
    /// Commits all that the chains of an evidence folder vouch for, unless the branch has that already.
    ///
    /// - Parameter screen: Gets the files that are new to the branch, and throws if they must not be on it.
    /// - Returns: Whether there was something to commit.
    /// - Throws: ``GateError`` if the evidence does not verify or may quote a real backup, or if a drill is adding to it.
    func publish(
        _ store: EvidenceStore, signedBy key: SigningKey, trusting keys: Set<PublicKey>,
        screen: ([URL]) throws -> Void
    ) throws -> Bool {
        if let problem = store.backupOutputProblem { throw GateError(problem) }
        var paths = [String]()
        var heads = [ChainHead]()
        let parts = [(store: store, folder: ""), (store: store.mutations, folder: "mutations/")].filter(
            \.store.hasChain)
        let before = parts.map(\.store.entryHashes)
        for (part, folder) in parts {
            let trail = try EvidenceTrail(verifying: part.root)
            if let problem = trail.problems.first {
                throw GateError("\(store.root.path) does not verify, so it is not committed: \(problem)")
            }
            paths += trail.files.map { folder + $0 }
            heads += [trail.head].compactMap(\.self)
        }
        let earlier = seals(by: keys).filter { $0.heads.first?.trail == heads.first?.trail }
        guard !heads.isEmpty, !earlier.contains(where: { $0.heads == heads }) else { return false }
        let known = Set(try earlier.first.map { try repository.files(at: $0.tree).map(\.path) } ?? [])
        try screen(paths.filter { !known.contains($0) }.map { store.root.appending(path: $0) })
        let tree = try tree(of: paths, in: store.root)
        // A chain that names files which the commit lacks would not verify, and it could never be taken back.
        guard parts.map(\.store.entryHashes) == before else {
            throw GateError(
                "a drill is writing to \(store.root.path), so it is not committed; run this again")
        }
        try commit(
            "Evidence: \(heads.map(\.count).reduce(0, +)) entries", tree: tree, heads: heads, approval: nil,
            signedBy: key)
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

    /// Moves the local branch to the remote's if that is ahead, so that a push which names the branch succeeds.
    func catchUp() throws {
        if tips.count == 1 { try move(to: tips[0]) }
    }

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
        let seal = EvidenceSeal(tree: tree, parents: tips, heads: heads, approval: approval)
        try move(
            to: repository.addCommit(
                of: tree, parents: tips, message: "\(subject.withoutControls)\n\n\(seal.line(signedBy: key))")
        )
    }

    private func move(to commit: String) throws {
        _ = try repository.git("update-ref", Self.reference, commit, branches.commits[Self.reference] ?? "")
    }
}
