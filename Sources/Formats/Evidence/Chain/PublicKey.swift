import Foundation

/// An Ed25519 public key, which verifies what its private key has signed.
package struct PublicKey: Sendable, Hashable, CustomStringConvertible {
    /// The key as 64 lower-case hexadecimal digits, which signatures carry as their `keyid`.
    package let id: String

    private let key: Data

    init(_ key: Data) {
        self.key = key
        id = key.hex
    }

    /// The key that 64 hexadecimal digits stand for; nil for any other text.
    package init?(id: String) {
        let digits = id.compactMap(\.hexDigitValue).map(UInt8.init)
        guard digits.count == 64 else { return nil }
        self.init(Data((0..<32).map { digits[2 * $0] << 4 | digits[2 * $0 + 1] }))
        guard self.id == id else { return nil }
    }

    /// Reads a key from 64 hexadecimal digits, or from the PEM file at this path (RFC 8410).
    ///
    /// - Throws: ``EvidenceError`` with code `badKey`, which names the file and what it should contain.
    package init(_ digitsOrPath: String) throws {
        if let key = PublicKey(id: digitsOrPath) {
            self = key
            return
        }
        guard let text = try? String(contentsOfFile: digitsOrPath, encoding: .utf8) else {
            throw EvidenceError(
                .badKey,
                "cannot read the public key \(digitsOrPath): name a .pub file from 'drillctl key "
                    + "new', or give its 64 hexadecimal digits")
        }
        guard let key = PublicKey(pem: text) else {
            throw EvidenceError(
                .badKey,
                "\(digitsOrPath) has no Ed25519 public key in PEM: give it a .pub file from 'drillctl key new'"
            )
        }
        self = key
    }

    /// Reads a key from the text of a PEM file; nil for any other text.
    package init?(pem: String) {
        guard let bytes = KeyFile.publicKey.bytes(in: pem) else { return nil }
        self.init(bytes)
    }

    /// The key as a PEM file that OpenSSL reads.
    package var pem: String { KeyFile.publicKey.text(of: key) }

    /// The key's 64 digits.
    package var description: String { id }

    /// Whether the holder of this key signed these bytes.
    func verifies(_ signature: Data, of bytes: Data) -> Bool {
        Ed25519.isValid(signature, of: bytes, by: key)
    }

    /// Keys are equal if their digits are.
    package static func == (left: PublicKey, right: PublicKey) -> Bool { left.id == right.id }

    /// Hashes the digits.
    package func hash(into hasher: inout Hasher) { hasher.combine(id) }
}
