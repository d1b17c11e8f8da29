import Foundation

/// A Unix socket held by its descriptor: connections reach this socket even if another one takes its path.
package final class HeldSocket: Sendable {
    private let descriptor: Int32

    /// Takes ownership of a descriptor that refers to the socket's file.
    init(_ descriptor: Int32) { self.descriptor = descriptor }

    deinit { close(descriptor) }

    /// The path to connect to while this value exists; the kernel resolves it to the held socket itself (proc(5)).
    ///
    /// It works only on Linux, as sandboxes do.
    package var path: String { "/proc/self/fd/\(descriptor)" }

    /// Whether the socket's file was removed; renaming it does not count.
    var isGone: Bool {
        var status = stat()
        return fstat(descriptor, &status) != 0 || status.st_nlink == 0
    }
}
