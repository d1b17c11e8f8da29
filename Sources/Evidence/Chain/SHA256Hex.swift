import Crypto
import Foundation

/// SHA-256 as evidence writes it: 64 lower-case hexadecimal digits.
enum SHA256Hex {
    /// The digest of some bytes.
    static func of(_ data: some DataProtocol) -> String { SHA256.hash(data: data).hex }

    /// Decodes lower-case hexadecimal digits; nil for any other text.
    static func bytes(_ text: some StringProtocol) -> [UInt8]? {
        let digits = text.utf8.map { digit -> UInt8? in
            switch digit {
            case UInt8(ascii: "0")...UInt8(ascii: "9"): digit - UInt8(ascii: "0")
            case UInt8(ascii: "a")...UInt8(ascii: "f"): digit - UInt8(ascii: "a") + 10
            default: nil
            }
        }
        guard digits.count.isMultiple(of: 2), digits.allSatisfy({ $0 != nil }) else { return nil }
        return stride(from: 0, to: digits.count, by: 2).map { (digits[$0] ?? 0) << 4 | (digits[$0 + 1] ?? 0) }
    }
}
