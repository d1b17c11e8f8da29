private let hexDigits = Array("0123456789abcdef".utf8)

extension Sequence<UInt8> {
    /// The bytes as lower-case hexadecimal digits.
    package var hex: String {
        var text: [UInt8] = []
        for byte in self {
            text.append(hexDigits[Int(byte >> 4)])
            text.append(hexDigits[Int(byte & 15)])
        }
        return String(decoding: text, as: UTF8.self)
    }

    /// The SHA-256 of the bytes, as 64 lower-case hexadecimal digits.
    package var sha256: String {
        let digest = RunningDigest()
        let added: Void? = withContiguousStorageIfAvailable { digest.add(UnsafeRawBufferPointer($0)) }
        if added == nil { Array(self).withUnsafeBytes(digest.add) }
        return digest.finish()
    }
}
