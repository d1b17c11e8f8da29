/// A kind of processor; machines always have the host's.
package enum Architecture: String, Sendable {
    /// x86-64, named as Debian names it.
    case amd64
    /// 64-bit ARM, named as Debian names it.
    case arm64

    /// The processor of this host.
    package static var host: Architecture {
        #if arch(arm64)
            .arm64
        #else
            .amd64
        #endif
    }

    /// What `uname -m` prints on it.
    package var kernelName: String { self == .arm64 ? "aarch64" : "x86_64" }
}
