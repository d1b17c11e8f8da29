import Foundation

/// What a key signs for one commit of the evidence branch.
///
/// The seal names the commit's files and its parents, so nobody without the key can add a commit that counts.
package struct EvidenceSeal: Codable, Sendable {
    private static let payloadType = "application/vnd.recovery-drills.seal+json"

    /// Git's id of the commit's files.
    package let tree: String
    /// Git's ids of its parents.
    package let parents: [String]
    /// The heads of the chains among these files.
    package let heads: [ChainHead]
    /// The digest of what a person approves with this commit; absent if nothing.
    package let approval: String?
    package let date: Timestamp

    package init(tree: String, parents: [String], heads: [ChainHead], approval: String?) {
        self.tree = tree
        self.parents = parents
        self.heads = heads
        self.approval = approval
        date = .now
    }

    /// Reads a signed line; nil if the line is not a seal, or if its signature does not match.
    package static func read(_ line: String) -> (seal: EvidenceSeal, signer: PublicKey)? {
        known(line, verify)
    }

    /// The branch has a seal for each commit, and one command reads it several times.
    private static let known = Memo<(seal: EvidenceSeal, signer: PublicKey)?>()

    private static func verify(_ line: String) -> (seal: EvidenceSeal, signer: PublicKey)? {
        guard let envelope = Envelope(line: Data(line.utf8)), envelope.payloadType == payloadType,
            let signer = envelope.signatures.first?.signer(of: envelope.payload, type: payloadType),
            let seal = try? EvidenceJSON.decoder.decode(EvidenceSeal.self, from: envelope.payload)
        else { return nil }
        return (seal, signer)
    }

    /// The seal as one line: a DSSE envelope, like an entry of the chain.
    package func line(signedBy key: SigningKey) throws -> String {
        let envelope = try Envelope(EvidenceJSON.line.encode(self), type: Self.payloadType, signedBy: key)
        return String(decoding: envelope.line, as: UTF8.self)
    }
}

extension EvidenceStore {
    /// The hash of each whole line of the chain, unverified; the chain continues a head if the head's hash is among them.
    package var entryHashes: Set<String> {
        let chain = try? ChainReading(contentsOf: root.appending(path: ChainLog.name))
        return Set(chain?.hashes ?? [])
    }

    /// Whether a case has ever begun here.
    package var hasChain: Bool {
        FileManager.default.fileExists(atPath: root.appending(path: ChainLog.name).path)
    }
}

extension EvidenceTrail {
    /// The chain and the files that it vouches for, relative to the evidence folder.
    package var files: Set<String> {
        Set(cases.flatMap { $0.statement.predicate.configuration + $0.entry.files }.map(\.name))
            .union([ChainLog.name])
    }
}
