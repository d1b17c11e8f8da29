import ContainerProvider
import DrillManifest
import Foundation
import LabTools
import Machines

/// `prefetch FOLDER` puts the tools and the Debian tree of the manifest in that folder into the cache.
///
/// It needs few modules, so Scripts/build.sh builds it first, and runs it while the others are compiled.
@main
struct Prefetch {
    static func main() async {
        @Sendable func say(_ line: String) {
            FileHandle.standardError.write(Data("prefetch: \(line)\n".utf8))
        }
        do {
            guard let folder = CommandLine.arguments.dropFirst().first else {
                throw DrillError("no folder is named", next: "prefetch Fixtures/cluster")
            }
            let manifest = try ProfileManifest(folder: folder, name: "\(folder)/\(ProfileManifest.fileName)")
            let cache = try Cache.standard()
            let progress = BringUp(timings: cache.timings, say: say)
            async let tools = ToolStore(cache: cache, manifest: manifest).fetch(progress: progress)
            try await ContainerImage.fetchDebian(
                of: DebianImage(of: manifest, programs: nil), into: cache, progress: progress)
            _ = try await tools
        } catch {
            say("\(error); the first drill will try again")
            exit(1)
        }
    }
}
