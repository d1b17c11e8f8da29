import Boundary
import DrillManifest
import Foundation
package import Machines
import StrictYAML

/// The program that builds the user's own images.
///
/// It has its own lock file, so that no project's lock needs an edit.
package enum Buildah {
    private static var pins: String { "\(BuiltInBase.fixtures)/\(BuiltInBase.oneNode)/builder" }

    /// Adds its exact version to the key of what it builds.
    package static func identify(in key: inout CacheKey) throws { try key.add("Buildah", folder: pins) }

    /// Downloads it unless it is cached, and returns the folder that must be `/opt/buildah`.
    package static func fetch(into cache: Cache, progress: BringUp) async throws -> String {
        try await store(in: cache).fetch(progress: progress).machines + "/opt/buildah"
    }

    package static func store(in cache: Cache) throws -> ToolStore {
        var key = CacheKey()
        try identify(in: &key)
        // An installation is read-only, and another type of processor adds its pins to the lock.
        let folder = "\(cache.root)/tools/buildah-\(key.digest.prefix(16))"
        if HostFiles.text("\(folder)/\(ToolLock.fileName)") == nil {
            try HostFiles.makePrivateFolder(folder)
            try HostFiles.write(
                String(contentsOfFile: "\(pins)/\(ToolLock.fileName)", encoding: .utf8),
                to: "\(folder)/\(ToolLock.fileName)")
        }
        let tools = try YAMLNode(contentsOf: "\(pins)/tools.yml").list().map(ProfileManifest.Tool.init)
        return ToolStore(cache: cache, tools: tools, lockFolder: folder, isLockCommitted: false)
    }
}
