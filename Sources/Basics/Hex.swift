import CCrypto

extension Sequence<UInt8> {
    /// The bytes as lower-case hexadecimal digits.
    package var hex: String {
        let digits = Array("0123456789abcdef".utf8)
        return String(decoding: flatMap { [digits[Int($0 >> 4)], digits[Int($0 & 15)]] }, as: UTF8.self)
    }

    /// Their SHA-256, as 64 such digits.
    package var sha256: String {
        var (bytes, digest) = (Array(self), [UInt8](repeating: 0, count: 32))
        guard SHA256(&bytes, bytes.count, &digest) != nil else { fatalError("OpenSSL has no SHA-256") }
        return digest.hex
    }
}
