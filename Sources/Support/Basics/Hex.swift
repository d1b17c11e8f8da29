import CCrypto

private let hexOfBytes = (0..<256).map { String(String(256 + $0, radix: 16).dropFirst()) }

extension Sequence<UInt8> {
    /// The bytes as lower-case hexadecimal digits.
    package var hex: String {
        var text = ""
        for byte in self { text += hexOfBytes[Int(byte)] }
        return text
    }

    /// The SHA-256 of the bytes, as 64 lower-case hexadecimal digits.
    package var sha256: String {
        var bytes = Array(self)
        var digest = [UInt8](repeating: 0, count: 32)
        guard SHA256(&bytes, bytes.count, &digest) != nil else { fatalError("OpenSSL has no SHA-256") }
        return digest.hex
    }
}
