import DrillManifest
import Evidence
import Foundation

/// Adds commits to the local branch; the user's index and working tree stay as they are.
extension EvidenceBranch {
    /// Commits an evidence folder to the branch, unless the branch already has that evidence.
    ///
    /// A chain is the folder's hash-linked list of its records. Only the files that a chain lists are committed.
    ///
    /// - Parameter screen: Receives the files that are new to the branch, and throws if they must not be committed.
    /// - Returns: Whether a commit was made.
    /// - Throws: ``GateError`` if the evidence does not verify, or if a drill is writing to the folder. It also throws
    ///   if the evidence may contain data from a backup of production.
    func publish(
        _ store: EvidenceStore, signedBy key: SigningKey, trusting keys: Set<PublicKey>,
        screen: ([URL]) throws -> Void
    ) throws -> Bool {
        if let problem = store.backupOutputProblem { throw GateError(problem) }
        let possibleChains: [Chain] = [(store, ""), (store.mutations, "mutations/")]
        let chains = possibleChains.filter(\.store.hasChain)
        let entriesBefore = chains.map(\.store.entryHashes)
        let (paths, heads) = try Self.verify(chains, of: store)

        // `trail` identifies the evidence folder, so these are the earlier commits of this same folder.
        let earlierSeals = seals(by: keys).filter { $0.heads.first?.trail == heads.first?.trail }
        let isPublished = earlierSeals.contains { $0.heads == heads }
        guard !heads.isEmpty, !isPublished else { return false }
        let newPaths = try pathsNotCommitted(paths, by: earlierSeals.first)
        try screen(newPaths.map { store.root.appending(path: $0) })

        let tree = try writeTree(of: paths, in: store.root)
        // A running drill may have added to a chain since it was verified. The chain would then list files that the tree
        // lacks. Such a commit would never verify, and nobody could remove it from the branch.
        guard chains.map(\.store.entryHashes) == entriesBefore else {
            throw GateError(
                "a drill is writing to \(store.root.path), so it is not committed; run this again")
        }
        let entryCount = heads.map(\.count).reduce(0, +)
        try commit("Evidence: \(entryCount) entries", tree: tree, heads: heads, approval: nil, signedBy: key)
        return true
    }

    /// Adds a commit that records an approval.
    ///
    /// An approval adds no evidence. So the commit has the same files as the newest commit that a trusted key has signed.
    func approve(
        _ digest: String, of files: [String], signedBy key: SigningKey, trusting keys: Set<PublicKey>
    ) throws {
        let newest = seals(by: keys).first
        // Without input, `git mktree` writes an empty tree.
        let tree = try newest?.tree ?? repository.output("mktree")
        try commit(
            "Approve \(files.joined(separator: ", "))", tree: tree, heads: newest?.heads ?? [],
            approval: digest, signedBy: key)
    }

    /// Fast-forwards the local branch to the remote branch, so that git does not reject the next push.
    func catchUp() throws {
        // With two tips, the branches have diverged, and no fast-forward is possible.
        if tips.count == 1 { try move(to: tips[0]) }
    }

    /// One chain (list of records) of an evidence folder; `folder` is empty for verdicts, and `mutations/` for controls.
    private typealias Chain = (store: EvidenceStore, folder: String)

    /// Verifies each chain of an evidence folder; returns the files that the chains list, and each chain's newest state.
    private static func verify(_ chains: [Chain], of store: EvidenceStore) throws
        -> (paths: [String], heads: [ChainHead])
    {
        var paths: [String] = []
        var heads: [ChainHead] = []
        for chain in chains {
            let trail = try EvidenceTrail(verifying: chain.store.root)
            if let problem = trail.problems.first {
                throw GateError("\(store.root.path) does not verify, so it is not committed: \(problem)")
            }
            paths += trail.files.map { chain.folder + $0 }
            if let head = trail.head { heads.append(head) }
        }
        return (paths, heads)
    }

    /// Returns the paths that are missing from the commit with this seal; all paths if `seal` is nil.
    private func pathsNotCommitted(_ paths: [String], by seal: EvidenceSeal?) throws -> [String] {
        guard let seal else { return paths }
        let committed = Set(try repository.files(at: seal.tree).map(\.path))
        return paths.filter { !committed.contains($0) }
    }

    /// Stores files as a git tree and returns its id, using a temporary index.
    private func writeTree(of paths: [String], in folder: URL) throws -> String {
        let fullPaths = paths.map { "\(folder.path)/\($0)\n" }.joined()
        let ids = try repository.output(
            "hash-object", "-w", "--no-filters", "--stdin-paths", input: fullPaths)
        let index = FileManager.default.temporaryDirectory.appending(path: "drill-index-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: index) }
        let variables = ["GIT_INDEX_FILE": index.path]
        let entries = zip(ids.split(separator: "\n"), paths).map { id, path in "100644 \(id)\t\(path)\n" }
        _ = try repository.output(
            "update-index", "--index-info", input: entries.joined(), variables: variables)
        return try repository.output("write-tree", variables: variables)
    }

    /// Adds a commit to the local branch, with a signature (the seal) as the last line of its message.
    private func commit(
        _ subject: String, tree: String, heads: [ChainHead], approval: String?, signedBy key: SigningKey
    ) throws {
        let seal = EvidenceSeal(tree: tree, parents: tips, heads: heads, approval: approval)
        let message = try "\(subject.withoutControls)\n\n\(seal.line(signedBy: key))"
        try move(to: repository.addCommit(of: tree, parents: tips, message: message))
    }

    /// Moves the local branch to a commit, and fails if another process has moved the branch since it was read.
    private func move(to commit: String) throws {
        // For `git update-ref`, an empty old value means that the branch must not exist yet.
        let expectedTip = branches.commits[Self.reference] ?? ""
        _ = try repository.git("update-ref", Self.reference, commit, expectedTip)
    }
}
