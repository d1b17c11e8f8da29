package import Foundation

/// One signature, with the public key that verifies it.
package struct Signature: Codable, Sendable, Equatable {
    /// The public key as 64 hexadecimal digits, so that a signature can be verified before deciding which keys to
    /// trust.
    package var keyid: String
    /// The Ed25519 signature; base64 in JSON.
    package var sig: Data

    /// The key that signed this payload; nil if the signature does not match the named key.
    func signer(of payload: Data, type: String) -> PublicKey? {
        guard let key = PublicKey(id: keyid),
            key.verifies(sig, of: Envelope.preAuthentication(type: type, payload))
        else { return nil }
        return key
    }
}

/// A DSSE envelope (https://github.com/secure-systems-lab/dsse): a payload, its type, and the signatures of both.
///
/// One line of the chain is one envelope. Without a signing key there are no signatures.
struct Envelope: Sendable, Equatable {
    /// The type of in-toto statements.
    static let statementType = "application/vnd.in-toto+json"

    var payload: Data
    var payloadType: String
    var signatures: [Signature]

    /// Wraps a payload, and signs it if there is a key.
    init(_ payload: Data, type: String = statementType, signedBy key: SigningKey?) throws {
        self.payload = payload
        payloadType = type
        signatures =
            try key.map {
                let sig = try $0.signature(of: Self.preAuthentication(type: type, payload))
                return [Signature(keyid: $0.publicKey.id, sig: sig)]
            } ?? []
    }

    /// The bytes that are signed: DSSE's pre-authentication encoding.
    ///
    /// It contains the lengths of type and payload, so that no byte can be moved from one to the other unnoticed.
    static func preAuthentication(type: String, _ payload: Data) -> Data {
        Data("DSSEv1 \(type.utf8.count) \(type) \(payload.count) ".utf8) + payload
    }
}
