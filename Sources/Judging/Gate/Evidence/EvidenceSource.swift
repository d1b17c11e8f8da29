import DrillManifest
import Evidence
import Foundation

/// The evidence that the gate reads, from folders on this machine and from the evidence branch.
struct EvidenceSource {
    /// The local evidence folders: the folder that the user named, or else the folder of each worktree.
    let folders: [EvidenceStore]
    /// Temporary folders, each with the evidence of one commit of the git branch `drill-evidence`.
    private(set) var copies: [EvidenceStore] = []
    private var temporaryFolders: [TemporaryFolder] = []

    private init(folders: [EvidenceStore]) { self.folders = folders }

    /// Finds the evidence; the caller must call ``close()`` afterwards.
    ///
    /// - Parameter prefersBranch: Whether to ignore the local folders and read only the evidence branch, as CI does.
    ///   This has no effect if the branch does not exist, or if the user has named a folder.
    static func open(
        named path: String?, in project: String, branch: EvidenceBranch, trusting keys: Set<PublicKey>,
        prefersBranch: Bool
    ) throws -> EvidenceSource {
        let readsOnlyBranch = prefersBranch && !branch.tips.isEmpty
        var source = EvidenceSource(
            folders: try localFolders(named: path, in: project, readsOnlyBranch: readsOnlyBranch))
        do {
            try source.copyMissingEvidence(from: branch, trusting: keys)
        } catch {
            source.close()
            throw error
        }
        return source
    }

    func close() { for folder in temporaryFolders { folder.remove() } }

    private static func localFolders(named path: String?, in project: String, readsOnlyBranch: Bool) throws
        -> [EvidenceStore]
    {
        if let path {
            guard FileManager.default.fileExists(atPath: path) else {
                throw GateError(
                    "there is no evidence folder \(path): name the folder that contains chain.jsonl")
            }
            return [EvidenceStore(root: URL(filePath: path))]
        }
        let folder = EvidenceStore.standard(in: project)
        let isNamedByEnvironment = folder.root != defaultFolder(in: project).root
        if isNamedByEnvironment { return [folder] }
        if readsOnlyBranch { return [] }
        let otherWorktrees = Git(in: project).worktrees.filter { $0 != project }
        return [folder] + otherWorktrees.map(defaultFolder(in:))
    }

    private static func defaultFolder(in worktree: String) -> EvidenceStore {
        EvidenceStore.standard(in: worktree, environment: [:])
    }

    /// Copies evidence from the evidence branch in git into temporary folders, one folder for each signed commit.
    ///
    /// A commit is skipped if all its evidence is already in the local folders or in an earlier copy.
    private mutating func copyMissingEvidence(from branch: EvidenceBranch, trusting keys: Set<PublicKey>)
        throws
    {
        var knownHashes = Set(folders.flatMap(\.allRecordHashes))
        // The largest commit often includes all the evidence of the smaller ones, which can then be skipped.
        let largestFirst = branch.seals(by: keys).sorted { $0.recordCount > $1.recordCount }
        for seal in largestFirst {
            // Each record has the hash of the one before it. So a folder with the newest records has all the older ones.
            let hasNewRecords = seal.heads.contains { !knownHashes.contains($0.hash) }
            guard hasNewRecords else { continue }
            let folder = try TemporaryFolder()
            temporaryFolders.append(folder)
            let copy = EvidenceStore(root: folder.url.appending(path: seal.tree))
            try branch.unpack(seal, into: copy.root)
            copies.append(copy)
            knownHashes.formUnion(copy.allRecordHashes)
        }
    }
}

extension EvidenceSeal {
    fileprivate var recordCount: Int { heads.map(\.count).reduce(0, +) }
}

extension EvidenceStore {
    fileprivate var allRecordHashes: Set<String> { entryHashes.union(mutations.entryHashes) }
}
