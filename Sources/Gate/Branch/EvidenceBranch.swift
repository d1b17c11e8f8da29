import DrillManifest
import Evidence
import Foundation

/// The branch on which signed evidence and approvals travel to CI (docs/evidence.md).
///
/// A commit has the files of one evidence folder, and an ``EvidenceSeal`` as the last line of its message. Every sealed
/// commit of the history counts, and no other. So a commit can only add evidence, and a merge needs no key.
struct EvidenceBranch {
    static let name = "drill-evidence"
    static let reference = "refs/heads/\(name)"

    let repository: Repository
    let branches: Branches
    /// The newest commits of the local branch and the remote's, without one that the other contains.
    let tips: [String]
    /// The seals that belong to their commits, the newest first.
    private let sealed: [(seal: EvidenceSeal, signer: PublicKey)]

    /// Reads the local branch and the remote's.
    ///
    /// - Throws: ``GateError`` if a shallow clone lacks some of their commits.
    init(of repository: Repository) throws {
        self.repository = repository
        branches = try Branches(in: repository.path)
        let both = [branches.commits[Self.reference], branches.fetched(Self.name)].compactMap(\.self)
        tips =
            try both.count < 2
            ? both
            : repository.line(["merge-base", "--independent"] + both).split(separator: "\n").map(String.init)
        guard !tips.isEmpty else {
            sealed = []
            return
        }
        for root in try repository.line(["rev-list", "--max-parents=0"] + tips + ["--"]).split(
            separator: "\n")
        {
            let header = try repository.line("cat-file", "commit", String(root)).split(separator: "\n")
            if header.dropFirst().first?.hasPrefix("parent ") == true { throw Self.shallow(repository) }
        }
        let log = try repository.line(["rev-list", "--topo-order", "--format=%T %P%n%B%x00"] + tips + ["--"])
        sealed = log.utf8.split(separator: 0).compactMap { record in
            // commit ID, TREE PARENT..., and the message
            let lines = String(decoding: record, as: UTF8.self).split(separator: "\n")
            guard lines.count > 2, let (seal, signer) = EvidenceSeal.read(String(lines[lines.count - 1])),
                lines[1].split(separator: " ").map(String.init) == [seal.tree] + seal.parents
            else { return nil }
            return (seal, signer)
        }
    }

    /// The seals that one of some keys has signed, the newest first.
    func seals(by keys: Set<PublicKey>) -> [EvidenceSeal] {
        sealed.filter { keys.contains($0.signer) }.map(\.seal)
    }

    /// Throws unless this clone sees what CI does: all history, which an approval signs, and the remote's evidence.
    func requireWholeClone() throws {
        let remote = branches.remote ?? "origin"
        let rules = ((try? repository.line("config", "--get-all", "remote.\(remote).fetch")) ?? "").split(
            separator: "\n")
        let isShallow = try repository.line("rev-parse", "--is-shallow-repository") == "true"
        let sources = ["refs/*:", "refs/heads/*:", "\(Self.reference):"]
        guard
            rules.isEmpty
                || rules.contains(where: { sources.contains(where: $0.trimmingPrefix("+").hasPrefix) })
        else {
            throw GateError(
                "\(repository.path) does not fetch the branch \(Self.name); to fix that, run there: "
                    + "git remote set-branches \(remote) '*' && git fetch\(isShallow ? " --unshallow" : "")")
        }
        if isShallow { throw Self.shallow(repository) }
    }

    private static func shallow(_ repository: Repository) -> GateError {
        GateError("\(repository.path) is a shallow clone; to fix that, run there: git fetch --unshallow")
    }

    /// Whether one of some keys has approved a digest within the last days.
    func approves(_ digest: String, by keys: Set<PublicKey>, withinDays days: Int, of now: Date) -> Bool {
        seals(by: keys).contains {
            $0.approval == digest && abs(now.timeIntervalSince($0.date.date)) <= Double(days) * 86_400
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
