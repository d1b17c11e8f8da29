import Boundary
import DrillManifest
import Foundation
package import Machines

/// This process's folder for downloads, from which only finished tools are moved into the cache.
package struct ToolStaging {
    package let folder: String

    /// Makes the folder, and removes those of processes that were killed.
    package init(in cache: Cache) throws {
        let tools = "\(cache.root)/tools"
        let prefix = ".download-"
        for name in (try? FileManager.default.contentsOfDirectory(atPath: tools)) ?? []
        where name.hasPrefix(prefix) {
            guard let owner = Int32(name.dropFirst(prefix.count).prefix(while: \.isNumber)),
                ProcessIdentity(of: owner) == nil
            else { continue }
            try? FileManager.default.removeItem(atPath: "\(tools)/\(name)")
        }
        folder = "\(tools)/\(prefix)\(getpid())-\(UUID().uuidString.prefix(8))"
        try HostFiles.makePrivateFolder(folder)
    }

    /// Moves a finished subfolder into the cache; it is no error if another process has already put the same there.
    package func keep(_ name: String, as target: String) throws {
        guard rename("\(folder)/\(name)", target) == 0 || HostFiles.isFolder(target) else {
            throw DrillError(
                "the tools could not be moved to \(target)", lastSeen: String(cString: strerror(errno)))
        }
    }

    package func remove() { try? FileManager.default.removeItem(atPath: folder) }
}
