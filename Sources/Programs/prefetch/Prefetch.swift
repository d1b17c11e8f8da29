import ContainerProvider
import DrillManifest
import Foundation
import Machines
import PinnedTools

/// `prefetch FOLDER` puts the tools and the Debian tree of the manifest in that folder into the cache.
///
/// With `--check` after the folder, it only fails if a tool does not exist for this host's processor.
///
/// It needs few modules, so Scripts/build.sh builds it first, and runs it while the others are compiled.
@main
struct Prefetch {
    static func main() async {
        do {
            guard let folder = CommandLine.arguments.dropFirst().first else {
                throw DrillError("no folder is named", next: "prefetch Fixtures/cluster")
            }
            let manifest = try ProfileManifest(folder: folder, name: "\(folder)/\(ProfileManifest.fileName)")
            let cache = try Cache.standard()
            if CommandLine.arguments.last == "--check" {
                let failures = try await ToolStore(cache: cache, manifest: manifest).lookUp()
                for failure in failures { warn("error: \(failure)") }
                exit(failures.isEmpty ? 0 : 1)
            }
            let progress = BringUp(timings: cache.timings, say: report)
            async let debian: Void = ContainerImage.fetchDebian(
                of: DebianImage(of: manifest, programs: nil), into: cache, progress: progress)
            _ = try await ToolStore(cache: cache, manifest: manifest).fetch(progress: progress)
            try await debian
        } catch {
            warn("\(error)\nThe first drill will try again.")
            exit(1)
        }
    }

    /// Sends progress to the build's log, and warnings to standard error, where the user sees them at once.
    @Sendable private static func report(_ line: String) {
        guard !line.hasPrefix("warning:") else { return warn(line) }
        FileHandle.standardOutput.write(Data("prefetch: \(line)\n".utf8))
    }

    private static func warn(_ line: String) {
        FileHandle.standardError.write(Data("prefetch: \(line)\n".utf8))
    }
}
