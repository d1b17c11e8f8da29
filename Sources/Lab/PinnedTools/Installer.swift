import DrillManifest
import Subprocess

/// Runs a package manager of the host with the user's environment, which may name proxies and mirrors.
package enum Installer {
    /// Runs a command to its end; `next` is the advice if it fails.
    package static func run(_ command: [String], next: String) async throws {
        let result = try await Subprocess.run(
            .name("env"), arguments: Arguments(command), output: .string(limit: 4 << 20),
            error: .combinedWithOutput)
        guard result.terminationStatus.isSuccess else {
            // An installer prints its progress first.
            let lines = result.standardOutput.split(whereSeparator: \.isNewline)
            let error = lines[(lines.firstIndex { $0.lowercased().hasPrefix("error") } ?? 0)...]
            throw DrillError(
                "the tools could not be downloaded",
                lastSeen: String(error.joined(separator: "\n").suffix(800)),
                next: next)
        }
    }
}
