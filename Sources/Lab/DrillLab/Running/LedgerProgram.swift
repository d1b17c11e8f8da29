import Boundary
import DrillManifest
import Foundation

/// Locates `ledger-client`, the program that writes test data to the stores and reads it back.
///
/// The program runs in the sandbox's network, and not on one of the lab's machines. The build puts it into the same
/// folder as `drillctl`.
package enum LedgerProgram {
    private static let name = "ledger-client"
    private static let file = HostFiles.built(name)
    package static let inside = "/harness/\(name)"

    /// Maps the program's path inside a sandbox to its file on this host; empty if it has not been built.
    package static var built: [String: String] {
        FileManager.default.isExecutableFile(atPath: file) ? [inside: file] : [:]
    }

    package static func need() throws {
        guard built.isEmpty else { return }
        throw DrillError(
            "the program \(name) has not been built", lastSeen: "looked for \(file)",
            next: "run `swift build --product \(name)`")
    }
}
