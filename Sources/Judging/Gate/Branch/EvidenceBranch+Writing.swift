import DrillManifest
import Evidence
import Foundation

/// Adds commits to the local branch; the user's index and working tree stay as they are.
extension EvidenceBranch {
    /// Commits an evidence folder to the branch; returns false if the folder has no records or is already committed.
    ///
    /// - Parameter screen: Receives the files that are new to the branch, and throws if they must not be committed.
    /// - Throws: ``GateError`` if the evidence does not verify, or if a drill is writing to the folder. It also throws
    ///   if the evidence may contain data from a backup of production.
    func publish(
        _ store: EvidenceStore, signedBy key: SigningKey, trusting keys: Set<PublicKey>,
        screen: ([URL]) throws -> Void
    ) throws -> Bool {
        let chains = Self.chains(in: store)
        let recordsAtStart = chains.map(\.store.entryHashes)
        let (paths, heads) = try Self.verify(chains, of: store)

        let earlierCommits = seals(ofFolderWith: heads, by: keys)
        let isCommitted = earlierCommits.contains { $0.heads == heads }
        guard !heads.isEmpty, !isCommitted else { return false }
        if let problem = store.backupOutputProblem { throw GateError(problem) }
        let newPaths = try pathsNotCommitted(paths, by: earlierCommits.first)
        try screen(newPaths.map { store.root.appending(path: $0) })

        let tree = try writeTree(of: paths, in: store.root)
        try Self.requireUnchanged(chains, of: store, since: recordsAtStart)
        let entryCount = heads.map(\.count).reduce(0, +)
        try commit("Evidence: \(entryCount) entries", tree: tree, heads: heads, approval: nil, signedBy: key)
        return true
    }

    private static func chains(in store: EvidenceStore) -> [Chain] {
        let possibleChains: [Chain] = [(store, ""), (store.mutations, "mutations/")]
        return possibleChains.filter(\.store.hasChain)
    }

    /// Returns the seals of the earlier commits of one evidence folder, the newest first.
    private func seals(ofFolderWith heads: [ChainHead], by keys: Set<PublicKey>) -> [EvidenceSeal] {
        // The id of a folder's first chain serves as the id of the folder.
        let folderID = heads.first?.trail
        return seals(by: keys).filter { $0.heads.first?.trail == folderID }
    }

    /// Throws if a running drill has added records to an evidence folder since `earlierHashes` were read.
    ///
    /// The commit could then contain a record without the files that it lists. The gate would report that commit as
    /// damaged forever, because evidence cannot be removed from the branch.
    private static func requireUnchanged(
        _ chains: [Chain], of store: EvidenceStore, since earlierHashes: [Set<String>]
    ) throws {
        guard chains.map(\.store.entryHashes) == earlierHashes else {
            throw GateError(
                "a drill is writing to \(store.root.path), so it is not committed; run this again")
        }
    }

    /// Adds a signed commit which records that a person has approved the digest of some changed files.
    func approve(
        _ digest: String, of files: [String], signedBy key: SigningKey, trusting keys: Set<PublicKey>
    ) throws {
        // An approval adds no evidence, so its commit copies the contents of the newest trusted commit.
        let newestTrusted = seals(by: keys).first
        // Without input, `git mktree` writes an empty tree.
        let tree = try newestTrusted?.tree ?? repository.output("mktree")
        try commit(
            "Approve \(files.joined(separator: ", "))", tree: tree, heads: newestTrusted?.heads ?? [],
            approval: digest, signedBy: key)
    }

    /// Fast-forwards the local branch to the remote branch, so that git does not reject the next push.
    func catchUp() throws {
        // `tips` has two commits if the local and the remote branch have diverged, and none if neither branch exists.
        let canFastForward = tips.count == 1
        if canFastForward { try move(to: tips[0]) }
    }

    /// A list of evidence records, and its subfolder: `""` for verdicts, or `mutations/` for controls.
    private typealias Chain = (store: EvidenceStore, folder: String)

    private static func verify(_ chains: [Chain], of store: EvidenceStore) throws
        -> (paths: [String], heads: [ChainHead])
    {
        var paths: [String] = []
        var heads: [ChainHead] = []
        for chain in chains {
            let trail = try EvidenceTrail(verifying: chain.store.root)
            if let problem = trail.problems.first {
                let parts =
                    ["\(store.root.path) does not verify, so it is not committed: \(problem)"] + trail.repairs
                throw GateError(parts.joined(separator: "; "))
            }
            paths += trail.files.map { chain.folder + $0 }
            if let head = trail.head { heads.append(head) }
        }
        return (paths, heads)
    }

    private func pathsNotCommitted(_ paths: [String], by seal: EvidenceSeal?) throws -> [String] {
        guard let seal else { return paths }
        let committed = Set(try repository.files(at: seal.tree).map(\.path))
        return paths.filter { !committed.contains($0) }
    }

    private func writeTree(of paths: [String], in folder: URL) throws -> String {
        let blobIDs = try writeBlobs(of: paths, in: folder)
        // Git builds a tree from an index. A temporary one leaves the user's index as it is.
        let index = try TemporaryFolder()
        defer { index.remove() }
        let variables = ["GIT_INDEX_FILE": "\(index.path)/index"]
        let regularFileMode = "100644"
        let entries = zip(blobIDs, paths).map { id, path in "\(regularFileMode) \(id)\t\(path)\n" }
        _ = try repository.output(
            "update-index", "--index-info", input: entries.joined(), variables: variables)
        return try repository.output("write-tree", variables: variables)
    }

    /// Stores the contents of some files of a folder in git, and returns their ids in the same order.
    private func writeBlobs(of paths: [String], in folder: URL) throws -> [Substring] {
        let fullPaths = paths.map { "\(folder.path)/\($0)\n" }.joined()
        let ids = try repository.output(
            "hash-object", "-w", "--no-filters", "--stdin-paths", input: fullPaths)
        return ids.split(separator: "\n")
    }

    /// Adds a sealed commit to the local branch; `approval` is nil for a commit that adds evidence.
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
