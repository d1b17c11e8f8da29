import DrillManifest
import Evidence
import Foundation

/// The branch on which signed evidence and approvals travel to CI (docs/evidence.md).
///
/// Each commit has the evidence folder's files, and an ``EvidenceSeal`` as the last line of its message.
struct EvidenceBranch {
    static let name = "drill-evidence"
    static let reference = "refs/heads/\(name)"

    let repository: Repository
    let branches: Branches
    /// Its newest commit; nil if there is no such branch.
    let tip: String?
    /// The commits whose seal is their own, the newest first.
    private let sealed: [(commit: String, seal: EvidenceSeal, signer: PublicKey)]

    /// Reads the remote's branch, or the local one if that continues it.
    init(of repository: Repository) throws {
        self.repository = repository
        branches = try Branches(in: repository.path)
        let (local, fetched) = (branches.commits[Self.reference], branches.fetched(Self.name))
        if let local, let fetched {
            tip = repository.isAncestor(fetched, of: local) ? local : fetched
        } else {
            tip = local ?? fetched
        }
        let log = try tip.map {
            try repository.git("rev-list", "--topo-order", "--format=%T %P%n%B%x00", $0, "--")
        }
        sealed = (log ?? Data()).split(separator: 0).compactMap { record in
            // commit ID, TREE PARENT..., and the message
            let lines = String(decoding: record, as: UTF8.self).split(separator: "\n")
            guard lines.count > 2, let (seal, signer) = EvidenceSeal.read(String(lines[lines.count - 1])),
                lines[1].split(separator: " ").map(String.init) == [seal.tree] + seal.parents
            else { return nil }
            return (String(lines[0].dropFirst("commit ".count)), seal, signer)
        }
    }

    /// The seals that one of some keys has signed, the newest first.
    func seals(by keys: Set<PublicKey>) -> [EvidenceSeal] {
        sealed.filter { keys.contains($0.signer) }.map(\.seal)
    }

    /// The seal of its newest commit; nil unless one of some keys has signed that.
    func sealOfTip(by keys: Set<PublicKey>) -> EvidenceSeal? {
        sealed.first { $0.commit == tip && keys.contains($0.signer) }?.seal
    }

    /// Whether one of some keys has approved a digest within the last days.
    func approves(_ digest: String, by keys: Set<PublicKey>, withinDays days: Int, of now: Date) -> Bool {
        seals(by: keys).contains {
            $0.approval == digest && abs(now.timeIntervalSince($0.date.date)) <= Double(days) * 86_400
        }
    }

    /// Says which entries that the branch once had are changed or gone in an evidence folder.
    func losses(in store: EvidenceStore, trusting keys: Set<PublicKey>) -> [String] {
        let heads = seals(by: keys).flatMap(\.heads)
        return [store, store.mutations].compactMap { $0.firstLost(of: heads) }.map {
            "branch \(Self.name) has had \($0.count) entries of trail \($0.trail), and one of them was changed or removed"
        }
    }

    /// Writes the files of a seal into a folder.
    func unpack(_ seal: EvidenceSeal, into folder: URL) throws {
        let files = try repository.regularFiles(at: seal.tree).filter { PathProblem.of($0.path) == nil }
        for (file, content) in zip(files, try repository.blobs(files.map(\.id))) {
            let copy = folder.appending(path: file.path)
            try FileManager.default.createDirectory(
                at: copy.deletingLastPathComponent(), withIntermediateDirectories: true)
            try content.write(to: copy)
        }
    }
}
