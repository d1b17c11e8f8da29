import Boundary
import Crypto
import Foundation

/// SHA-256 of files of any size.
package enum FileDigest {
    /// The digest as 64 hexadecimal digits; about 1.4 GB a second with the processor's SHA instructions.
    package static func sha256(of path: String) throws -> String {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw MachineError.system("cannot read \(path)") }
        defer { close(descriptor) }
        return try sha256(of: descriptor, at: path)
    }

    /// The same for a file that a sandbox can write to.
    static func sha256(of path: SharedPath) throws -> String {
        let file = try path.handle(.readOnly)
        defer { try? file.close() }
        return try sha256(of: file.fileDescriptor, at: path.description)
    }

    private static func sha256(of descriptor: Int32, at path: String) throws -> String {
        var hash = SHA256()
        let chunk = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 20, alignment: 64)
        defer { chunk.deallocate() }
        while true {
            let count = read(descriptor, chunk.baseAddress, chunk.count)
            guard count >= 0 else { throw MachineError.system("cannot read \(path)") }
            guard count > 0 else { return hash.finalize().hex }
            hash.update(bufferPointer: UnsafeRawBufferPointer(rebasing: chunk[..<count]))
        }
    }
}
