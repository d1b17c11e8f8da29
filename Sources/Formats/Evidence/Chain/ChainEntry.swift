import Foundation

/// One line of the chain, read on its own: its statement, the place that it claims in the chain, and its signature.
///
/// It is a class because up to hundreds of thousands of entries are passed around, and copying a reference is cheap.
final class ChainEntry: Sendable {
    /// Why a line is not a valid entry, worded to follow "this line".
    struct Problem: Error {
        var words: String
    }

    /// SHA-256 of the line.
    let sha256: String
    /// The part of the statement that gives the entry's place in the chain and names its case.
    let outline: StatementOutline
    private let envelope: Envelope

    /// The place in the chain that it claims.
    var link: ChainLink { outline.link }
    /// The id of the key that the entry names as its signer, not yet verified; nil if there is no signature.
    var keyid: String? { envelope.signatures.first?.keyid }

    private init(sha256: String, outline: StatementOutline, envelope: Envelope) {
        self.sha256 = sha256
        self.outline = outline
        self.envelope = envelope
    }

    /// Parses a line without its line feed; the signature is verified by ``signer()`` only.
    static func read(_ line: Data) -> Result<ChainEntry, Problem> {
        guard let envelope = Envelope(line: line) else {
            return .failure(Problem(words: "is not an entry in canonical form: part of it was changed"))
        }
        guard envelope.payloadType == Envelope.statementType,
            let outline = try? EvidenceJSON.decoder.decode(StatementOutline.self, from: envelope.payload)
        else { return .failure(Problem(words: "has no statement of a drill")) }
        guard outline.isOfKnownType else {
            return .failure(Problem(words: "contains a statement of another type or schema"))
        }
        // Other indices are computed from these by adding 1, which must not overflow.
        guard [outline.link.index, outline.link.begun?.index ?? 0].allSatisfy((0..<Int.max).contains) else {
            return .failure(Problem(words: "has an invalid position in the chain"))
        }
        guard envelope.signatures.count < 2 else {
            return .failure(Problem(words: "has more than one signature"))
        }
        return .success(ChainEntry(sha256: line.sha256, outline: outline, envelope: envelope))
    }

    /// Verifies the signature and returns the key that made it; nil if the entry is unsigned.
    func signer() -> Result<PublicKey?, Problem> {
        guard let signature = envelope.signatures.first else { return .success(nil) }
        guard let key = signature.signer(of: envelope.payload, type: envelope.payloadType) else {
            return .failure(
                Problem(words: "has a signature that does not match its statement: one of them was changed"))
        }
        return .success(key)
    }

    /// The whole statement.
    func statement() throws -> Statement {
        try EvidenceJSON.decoder.decode(Statement.self, from: envelope.payload)
    }
}
