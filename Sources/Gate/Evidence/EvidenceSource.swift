import Evidence
import Foundation

/// Where the gate reads evidence: a folder, or a copy of the evidence branch's files.
struct EvidenceSource {
    /// Which of the two is read where no folder is named.
    enum Choice {
        case folder
        /// The folder if it has evidence, as on the machine that drills.
        case folderFirst
        /// The branch if there is one. A change could bring a folder of its own, with older evidence.
        case branchFirst
    }

    /// The evidence folder, whether or not it is read.
    let folder: EvidenceStore
    /// What is read.
    let store: EvidenceStore
    /// What the branch shows to be wrong with that.
    let problems: [String]

    /// Finds the evidence; ``close()`` must follow.
    init(
        named path: String?, in project: String, branch: EvidenceBranch, trusting keys: Set<PublicKey>,
        choice: Choice
    ) throws {
        if let path, !FileManager.default.fileExists(atPath: path) {
            throw GateError("there is no evidence folder \(path): name the one that holds chain.jsonl")
        }
        let folder = path.map { EvidenceStore(root: URL(filePath: $0)) } ?? .standard(in: project)
        self.folder = folder
        let isNamed = folder.root != EvidenceStore.standard(in: project, environment: [:]).root || path != nil
        guard let tip = branch.tip, !isNamed,
            choice == .branchFirst || (choice == .folderFirst && !folder.hasChain)
        else {
            (store, problems) = (folder, branch.losses(in: folder, trusting: keys))
            return
        }
        store = EvidenceStore(
            root: FileManager.default.temporaryDirectory.appending(
                path: "drill-evidence-\(UUID().uuidString)"))
        guard let seal = branch.sealOfTip(by: keys) else {
            problems = [
                "no trusted key has signed commit \(tip.prefix(12)) of branch \(EvidenceBranch.name); "
                    + "`git fetch`, `drillctl gate --run` and `git push` put the evidence back"
            ]
            return
        }
        do {
            try branch.unpack(seal, into: store.root)
        } catch {
            try? FileManager.default.removeItem(at: store.root)
            throw error
        }
        problems = branch.losses(in: store, trusting: keys)
    }

    /// Removes the copy, if one was made.
    func close() {
        if store.root != folder.root { try? FileManager.default.removeItem(at: store.root) }
    }
}
