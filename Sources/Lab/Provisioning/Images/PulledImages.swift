package import Boundary
package import DrillManifest
import Foundation
import Machines

/// The host's folder with archives of the images that a lab has pulled, so that no later build pulls them again.
///
/// Each profile has its own, since a sandbox writes it.
package struct PulledImages: Sendable {
    private let name: String

    /// - Parameter original: If the profile's files are a copy, their original folder.
    package init(of manifest: ProfileManifest, original: String?) {
        var key = CacheKey()
        key.add("profile", string: manifest.folder(below: original))
        name = "images-\(key.digest.prefix(16))"
    }

    /// Makes the folder if it is missing, and returns its path on the host.
    package func folder() throws -> String {
        let path = "\(try Cache.standard().root)/pulled/\(name)"
        try HostFiles.makePrivateFolder(path)
        return path
    }

    /// Shows the folder to the operator's side.
    package func mount() throws -> Mount {
        Mount(source: try folder(), target: "/images/pulled", writable: true)
    }

    /// An id that changes when the folder is deleted, which is the only way to pull a tag again.
    package func generation() throws -> String {
        let mark = SharedPath("\(try folder())/generation")
        if try !mark.exists() { try mark.replace(with: Array(UUID().uuidString.utf8)) }
        return try mark.text()
    }
}

extension ProfileManifest {
    /// The profile's folder in the user's own clone.
    ///
    /// - Parameter original: If the profile's files are a copy, their original folder.
    func folder(below original: String?) -> String {
        let own = URL(filePath: folder).standardizedFileURL.path
        return "\(original ?? files.folder)\(own.dropFirst(files.folder.count))"
    }
}
