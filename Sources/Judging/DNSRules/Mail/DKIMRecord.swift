import CCrypto
import Foundation

/// The public key with which mail servers check signatures (RFC 6376, 3.6.1; RFC 8301; RFC 8463).
struct DKIMRecord {
    private let tags: TagList

    /// The DER bytes that identify a key as RSA.
    private static let rsaAlgorithm = Data([0x2A, 0x86, 0x48, 0x86, 0xF7, 0x0D, 0x01, 0x01, 0x01, 0x05, 0x00])

    init(_ text: String) { tags = TagList(text) }

    /// The key in Base64; empty if it is revoked.
    var key: String? { tags["p"]?.filter { !$0.isWhitespace } }

    /// The reasons why no signature could be checked with this record.
    var problems: [RecordProblem] {
        var reasons = [keyProblem].compactMap(\.self)
        if let version = tags["v"], version != "DKIM1" || tags.names.first != "v" {
            reasons.append("it does not begin with `v=DKIM1;`")
        }
        if tags.items(of: "h", between: ":")?.contains("sha256") == false {
            reasons.append("its tag `h` does not allow sha256")
        }
        if let services = tags.items(of: "s", between: ":"), Set(services).isDisjoint(with: ["*", "email"]) {
            reasons.append("its tag `s` does not allow email")
        }
        return tags.problems + reasons.map { RecordProblem($0) }
    }

    private var keyProblem: String? {
        guard let key else { return "it has no key `p`" }
        guard !key.isEmpty else { return nil }
        let padding = String(repeating: "=", count: (4 - key.count % 4) % 4)
        let damaged = "its key is damaged or cut off"
        guard let bytes = Data(base64Encoded: key + padding) else { return damaged }
        switch tags["k"] ?? "rsa" {
        case "ed25519":
            return bytes.count == 32 ? nil : damaged
        case "rsa":
            guard let bits = Self.bits(ofRSAKey: bytes) else { return damaged }
            return bits < 1024 ? "its key has fewer than 1,024 bits" : nil
        default:
            return "its tag `k` is neither rsa nor ed25519"
        }
    }

    /// The length of a key; nil if OpenSSL cannot read it.
    private static func bits(ofRSAKey der: Data) -> Int? {
        [UInt8](bareKey(in: der)).withUnsafeBufferPointer { bytes in
            var cursor = bytes.baseAddress
            guard let key = d2i_PublicKey(EVP_PKEY_RSA, nil, &cursor, bytes.count) else { return nil }
            defer { EVP_PKEY_free(key) }
            return Int(EVP_PKEY_get_bits(key))
        }
    }

    /// Unwraps a key: the RFC asks for a bare one, but nearly everyone publishes a bit string after the algorithm's id.
    private static func bareKey(in der: Data) -> Data {
        guard let algorithm = der.range(of: rsaAlgorithm) else { return der }
        let bitString = der[algorithm.upperBound...]
        let length = Int(bitString.dropFirst().first ?? 0)
        // A bit string begins with its tag, its length, any further bytes of that length, and a zero.
        return bitString.dropFirst(3 + max(0, length - 0x80))
    }
}
