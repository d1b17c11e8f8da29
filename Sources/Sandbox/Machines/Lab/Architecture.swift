import Foundation

/// The processor of the guests: the host's own, or another one under emulation.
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

    /// The one that DRILL_ARCH names, or else the host's.
    package static func chosen(environment: [String: String] = ProcessInfo.processInfo.environment) throws
        -> Architecture
    {
        let named = environment["DRILL_ARCH"] ?? ""
        guard let chosen = named.isEmpty ? host : Architecture(rawValue: named) else {
            throw MachineError("DRILL_ARCH is neither amd64 nor arm64", lastSeen: named)
        }
        return chosen
    }
}
