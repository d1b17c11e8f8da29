import Foundation

/// A folder for one test, which is removed afterwards; its path is short enough for sockets.
package final class Scratch: Sendable {
    package let path: String

    package init() throws {
        path = "/tmp/t-\(String(UInt32.random(in: .min ... .max), radix: 36))"
        try FileManager.default.createDirectory(
            atPath: path, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
    }

    deinit { try? FileManager.default.removeItem(atPath: path) }

    /// The path of something in it.
    package func callAsFunction(_ name: String) -> String { "\(path)/\(name)" }
}
