import Basics
import Boundary
import Foundation

/// SHA-256 of files of any size.
package enum FileDigest {
    /// The digest as 64 hexadecimal digits; about 1.4 GB a second with the processor's SHA instructions.
    package static func sha256(of path: String) throws -> String {
        try required(RunningDigest.of(file: path), of: path)
    }

    /// The digest of a file that a sandbox can write to; no link is followed.
    static func sha256(of path: SharedPath) throws -> String {
        let file = try path.handle(.readOnly)
        defer { try? file.close() }
        return try required(RunningDigest.of(descriptor: file.fileDescriptor), of: path.description)
    }

    private static func required(_ digest: String?, of path: String) throws -> String {
        guard let digest else { throw MachineError.system("cannot read \(path)") }
        return digest
    }
}
