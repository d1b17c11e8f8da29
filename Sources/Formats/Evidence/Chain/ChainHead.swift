package import Foundation

/// The state of a trail at one moment: the number of its entries, and the hash of the last one.
///
/// Each entry holds the hash of the one before, so this hash covers them all. If the head is kept where nobody who can
/// write to the trail can change it, it reveals every later change to these entries.
package struct ChainHead: Codable, Sendable, Equatable {
    /// The DSSE payload type of a head, which the signature covers too.
    static let payloadType = "application/vnd.recovery-drills.head+json"

    /// The trail's name.
    package let trail: String
    /// How many entries it had.
    package let count: Int
    /// SHA-256 of the last one's line.
    package let hash: String
    /// Its signatures; empty if it is unsigned.
    package let signatures: [Signature]

    private enum CodingKeys: String, CodingKey { case trail, count, hash, signatures }

    /// Reads the trail in a folder and takes its head, signed if there is a key.
    ///
    /// - Throws: ``EvidenceError`` with code `brokenChain` if order, hashes or signatures of the trail are wrong,
    ///   because a head must not cover up such errors.
    package init(of root: URL, signedBy key: SigningKey? = nil) throws {
        let reading = try ChainReading(contentsOf: root.appending(path: ChainLog.name))
        if let problem = reading.problems.first {
            throw EvidenceError(
                .brokenChain, "the latest hash of this evidence chain cannot be trusted: \(problem)")
        }
        guard let head = ChainHead(reading) else {
            throw EvidenceError.noEntry(in: root)
        }
        self = try key.map(head.signed) ?? head
    }

    /// The unsigned head of a log; nil if the log is empty or its last line is not a valid entry.
    init?(_ reading: ChainReading) {
        guard let last = reading.entries.last ?? nil, let hash = reading.lastSHA256 else { return nil }
        self.init(trail: last.link.trail, count: reading.entries.count, hash: hash)
    }

    init(trail: String, count: Int, hash: String, signatures: [Signature] = []) {
        self.trail = trail
        self.count = count
        self.hash = hash
        self.signatures = signatures
    }

    /// Reads a head that `drillctl head` printed.
    ///
    /// - Throws: ``EvidenceError`` with code `unreadable`, also if the signature does not match the head.
    package init(contentsOf file: URL) throws {
        guard let data = try? Data(contentsOf: file) else {
            throw EvidenceError(
                .unreadable,
                "cannot read the head \(file.path): use a file with the output of 'drillctl head'")
        }
        do {
            self = try EvidenceJSON.decoder.decode(ChainHead.self, from: data)
        } catch {
            throw EvidenceError(
                .unreadable,
                "\(file.path) is not the head of an evidence chain: \(DecodingProblem.text(error)); "
                    + "use a file with the output of 'drillctl head'")
        }
        guard count > 0, signatures.isEmpty || signer != nil else {
            throw EvidenceError(.unreadable, "\(file.path) is not the head that was signed: it was changed")
        }
    }

    /// The key that signed it; nil if it has no signature, or an invalid one.
    package var signer: PublicKey? {
        signatures.count == 1 ? signatures[0].signer(of: payload, type: Self.payloadType) : nil
    }

    /// The head as one line of canonical JSON.
    package func json() throws -> String {
        String(decoding: try EvidenceJSON.line.encode(self), as: UTF8.self)
    }

    private func signed(by key: SigningKey) throws -> ChainHead {
        let envelope = try Envelope(payload, type: Self.payloadType, signedBy: key)
        return ChainHead(trail: trail, count: count, hash: hash, signatures: envelope.signatures)
    }

    /// What is signed: the head in canonical form, without signatures.
    private var payload: Data {
        Data(#"{"count":\#(count),"hash":"\#(hash)","trail":"\#(trail)"}"#.utf8)
    }
}
