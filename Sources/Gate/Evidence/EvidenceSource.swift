import DrillManifest
import Evidence
import Foundation

/// All evidence that the gate reads: the folders on this machine, and copies of what only the evidence branch has.
struct EvidenceSource {
    /// The evidence folders that are read: the named one, or else those of all the project's worktrees.
    let folders: [EvidenceStore]
    /// One copy for each commit of the branch whose chains no folder and no other commit continues.
    private(set) var copies: [EvidenceStore] = []
    private let scratch = FileManager.default.temporaryDirectory.appending(
        path: "drill-evidence-\(UUID().uuidString)")

    /// Finds the evidence; ``close()`` must follow.
    ///
    /// - Parameter prefersBranch: Whether to read only the branch, as CI does, if there is one and no folder is named.
    init(
        named path: String?, in project: String, branch: EvidenceBranch, trusting keys: Set<PublicKey>,
        prefersBranch: Bool
    ) throws {
        if let path, !FileManager.default.fileExists(atPath: path) {
            throw GateError("there is no evidence folder \(path): name the folder that contains chain.jsonl")
        }
        let folder = path.map { EvidenceStore(root: URL(filePath: $0)) } ?? .standard(in: project)
        if path != nil || folder.root != EvidenceStore.standard(in: project, environment: [:]).root {
            folders = [folder]
        } else if prefersBranch, !branch.tips.isEmpty {
            folders = []
        } else {
            folders =
                [folder]
                + Git(in: project).worktrees.filter { $0 != project }.map {
                    EvidenceStore.standard(in: $0, environment: [:])
                }
        }
        var known = Set(folders.flatMap { $0.entryHashes.union($0.mutations.entryHashes) })
        for seal in branch.seals(by: keys).sorted(by: { $0.entries > $1.entries }) {
            guard seal.heads.contains(where: { !known.contains($0.hash) }) else { continue }
            let copy = EvidenceStore(root: scratch.appending(path: seal.tree))
            do {
                try branch.unpack(seal, into: copy.root)
            } catch {
                close()
                throw error
            }
            copies.append(copy)
            known.formUnion(copy.entryHashes.union(copy.mutations.entryHashes))
        }
    }

    /// Removes the copies.
    func close() { try? FileManager.default.removeItem(at: scratch) }
}

extension EvidenceSeal {
    /// How many entries its chains have.
    fileprivate var entries: Int { heads.map(\.count).reduce(0, +) }
}
