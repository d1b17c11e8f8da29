import CCrypto
import Foundation

/// The SHA-256 of bytes that come in pieces, so that they need not all be in memory.
package final class RunningDigest {
    private let context = EVP_MD_CTX_new()

    package init() { Self.require(EVP_DigestInit(context, EVP_sha256())) }

    deinit { EVP_MD_CTX_free(context) }

    package func add(_ bytes: UnsafeRawBufferPointer) {
        Self.require(EVP_DigestUpdate(context, bytes.baseAddress, bytes.count))
    }

    /// The digest as 64 lower-case hexadecimal digits; nothing can be added afterwards.
    package func finish() -> String {
        var digest = [UInt8](repeating: 0, count: 32)
        Self.require(EVP_DigestFinal(context, &digest, nil))
        return digest.hex
    }

    /// The digest of a file of any size; nil, with `errno` set, if it cannot be read.
    package static func of(file path: String) -> String? {
        // Without `O_NONBLOCK`, a named pipe in place of the file would wait for a writer.
        let descriptor = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        return of(descriptor: descriptor)
    }

    /// The digest of the rest of an open file; nil, with `errno` set, if it cannot be read.
    package static func of(descriptor: Int32) -> String? {
        let digest = RunningDigest()
        let piece = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 16, alignment: 1)
        defer { piece.deallocate() }
        while true {
            let count = read(descriptor, piece.baseAddress, piece.count)
            guard count > 0 else { return count == 0 ? digest.finish() : nil }
            digest.add(UnsafeRawBufferPointer(rebasing: piece[..<count]))
        }
    }

    private static func require(_ status: Int32) { precondition(status == 1, "OpenSSL has no SHA-256") }
}
