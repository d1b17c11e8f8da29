import DrillManifest
import Evidence
import Foundation

/// The git branch that carries signed evidence and approvals to CI (docs/reference/evidence.md).
///
/// Each commit contains the files of one evidence folder. The last line of the commit message is a seal
/// (``EvidenceSeal``): a signature of the commit's files and parents. The gate reads every sealed commit in the history
/// and ignores all other commits. So a new commit cannot remove evidence, and a merge commit needs no signature.
struct EvidenceBranch {
    private typealias SignedSeal = (seal: EvidenceSeal, signer: PublicKey)

    static let name = "drill-evidence"
    static let reference = "refs/heads/\(name)"

    let repository: Repository
    let branches: Branches
    /// The newest commits of the local and the remote branch; only one commit if one branch contains the other.
    let tips: [String]
    /// The valid seals in the branch's history, the newest first.
    private let signedSeals: [SignedSeal]

    /// Reads the local and the remote branch, and throws if a shallow clone lacks some of their commits.
    static func read(from repository: Repository) throws -> EvidenceBranch {
        let branches = try Branches(in: repository.path)
        let localTip = branches.commits[reference]
        let remoteTip = branches.fetched(name)
        var tips = [localTip, remoteTip].compactMap(\.self)
        // If one branch contains the other, `--independent` keeps only the newer tip.
        if tips.count > 1 { tips = try repository.outputLines(["merge-base", "--independent"] + tips) }
        var seals: [SignedSeal] = []
        if !tips.isEmpty {
            try requireCompleteHistory(of: tips, in: repository)
            seals = try readSeals(from: tips, in: repository)
        }
        return EvidenceBranch(repository: repository, branches: branches, tips: tips, signedSeals: seals)
    }

    private static func requireCompleteHistory(of tips: [String], in repository: Repository) throws {
        for root in try repository.outputLines(["rev-list", "--max-parents=0"] + tips + ["--"]) {
            // In a shallow clone, the oldest commits seem to have no parent. But their raw text still names one.
            let header = try repository.outputLines(["cat-file", "commit", root])
            let lineAfterTree = header.dropFirst().first ?? ""
            let hasParent = lineAfterTree.hasPrefix("parent ")
            if hasParent { throw shallowCloneError(repository) }
        }
    }

    private static func readSeals(from tips: [String], in repository: Repository) throws -> [SignedSeal] {
        // For each commit, git prints its tree and parents, then its message, and then a zero byte.
        let log = try repository.output(
            ["rev-list", "--topo-order", "--format=%T %P%n%B%x00"] + tips + ["--"])
        return log.utf8.split(separator: 0).compactMap { record in
            signedSeal(inLogRecord: String(decoding: record, as: UTF8.self))
        }
    }

    /// Reads the seal that ends a commit's message; nil if it is missing or is for another commit.
    ///
    /// - Parameter record: A line `commit ID`, a line `TREE PARENT...`, and then the commit message.
    private static func signedSeal(inLogRecord record: String) -> SignedSeal? {
        let lines = record.split(separator: "\n")
        let messageLines = lines.dropFirst(2)
        guard let lastLine = messageLines.last, let (seal, signer) = EvidenceSeal.read(String(lastLine))
        else {
            return nil
        }
        let treeAndParents = lines[1].split(separator: " ").map(String.init)
        // Someone could copy the signature from another commit. So check that it names this commit's tree and parents.
        guard treeAndParents == [seal.tree] + seal.parents else { return nil }
        return (seal, signer)
    }

    /// Returns the seals that were made with one of these keys, the newest first.
    func seals(by keys: Set<PublicKey>) -> [EvidenceSeal] {
        signedSeals.filter { keys.contains($0.signer) }.map(\.seal)
    }

    /// Throws unless this git clone has the full history and fetches the evidence branch, as CI does.
    ///
    /// An approval depends on the history of the approved files. A shallow clone may lack part of that history.
    func requireCompleteClone() throws {
        let remote = branches.remote ?? "origin"
        let isShallow = try repository.output("rev-parse", "--is-shallow-repository") == "true"
        guard isFetched(from: remote) else {
            throw GateError(
                "\(repository.path) does not fetch the branch \(Self.name); to fix that, run there: "
                    + "git remote set-branches \(remote) '*' && git fetch\(isShallow ? " --unshallow" : "")")
        }
        if isShallow { throw Self.shallowCloneError(repository) }
    }

    /// True also if the remote has no refspec.
    private func isFetched(from remote: String) -> Bool {
        let refspecs = (try? repository.outputLines(["config", "--get-all", "remote.\(remote).fetch"])) ?? []
        guard !refspecs.isEmpty else { return true }
        // A refspec is `SOURCE:DESTINATION`, perhaps after a `+`. Each of these sources includes the evidence branch.
        let sources = ["refs/*:", "refs/heads/*:", "\(Self.reference):"]
        return refspecs.contains { refspec in
            sources.contains { source in refspec.trimmingPrefix("+").hasPrefix(source) }
        }
    }

    private static func shallowCloneError(_ repository: Repository) -> GateError {
        GateError("\(repository.path) is a shallow clone; to fix that, run there: git fetch --unshallow")
    }

    func approves(_ digest: String, by keys: Set<PublicKey>, withinDays days: Int, of now: Date) -> Bool {
        let maxAge = Double(days) * 86_400
        return seals(by: keys).contains { seal in
            let age = now.timeIntervalSince(seal.date.date)
            return seal.approval == digest && age >= -Policy.clockTolerance && age <= maxAge
        }
    }

    func unpack(_ seal: EvidenceSeal, into folder: URL) throws {
        // A misleading path, such as one with `..`, is skipped, because it could lead out of the folder.
        let files = try repository.regularFiles(at: seal.tree).filter { PathProblem.of($0.path) == nil }
        for parent in Set(files.map(\.path.parent)) {
            try FileManager.default.createDirectory(
                atPath: "\(folder.path)/\(parent)", withIntermediateDirectories: true)
        }
        var failure: String?
        // A file that is too large is left out, and the check of the copy then names it.
        let largest = EvidenceTrail.largestChain.megabytes << 20
        try repository.readBlobs(files.map(\.id), largestKept: largest) { index, blob in
            let path = "\(folder.path)/\(files[index].path)"
            guard let content = blob.content, !Self.write(content, to: path) else { return }
            failure = "cannot write \(path): \(String(cString: strerror(errno)))"
        }
        if let failure { throw GateError(failure) }
    }

    /// `Data.write` waits for the disk, which takes most of a minute for the files of a thousand runs.
    private static func write(_ content: Data, to path: String) -> Bool {
        guard let file = fopen(path, "we") else { return false }
        let count = content.withUnsafeBytes { bytes in
            bytes.baseAddress.map { fwrite($0, 1, bytes.count, file) } ?? 0
        }
        return fclose(file) == 0 && count == content.count
    }
}
