import Boundary
package import DrillManifest
import Foundation
import StrictYAML

/// A folder of a user's repository that has a `galaxy.yml`, so that plays name its roles `namespace.name.role`.
package struct OwnCollection: Sendable {
    /// Its `namespace.name`.
    package let name: String
    /// Its folder, relative to the repository; empty for the top.
    let folder: String
    /// The collections from elsewhere that it needs, with their versions.
    package private(set) var dependencies: [String: String]

    /// All that a tree has; of two with one name, the one nearer to the top.
    package static func all(in tree: WorkingTree) -> [OwnCollection] {
        let found = tree.paths.filter { "/\($0)".hasSuffix("/galaxy.yml") && !tree.isLink($0) }
            .sorted { $0.count < $1.count }.compactMap { try? OwnCollection($0, in: tree) }
        let names = found.map(\.name)
        return found.enumerated().filter { names.firstIndex(of: $1.name) == $0 }.map {
            var collection = $1
            collection.dependencies = collection.dependencies.filter { !names.contains($0.key) }
            return collection
        }
    }

    /// The repository's own collections that the profile's Ansible can use.
    package static func all(of manifest: ProfileManifest) -> [OwnCollection] {
        manifest.files.tree.map(all(in:)) ?? []
    }

    private init(_ file: String, in tree: WorkingTree) throws {
        let keys = try YAMLNode(contentsOf: "\(tree.folder)/\(file)", isForeign: true).anyMapping()
        name = try ["namespace", "name"].map {
            try keys.require($0).string(matching: /[A-Za-z0-9_]+/, "a name")
        }.joined(separator: ".")
        folder = file.split(separator: "/").dropLast().joined(separator: "/")
        dependencies = (try? keys["dependencies"]?.stringsByKey()) ?? [:]
    }

    /// Links the collection into an installation, and replaces a release of it that was installed there.
    ///
    /// The link points to `lab`, the sandbox's copy of the repository, so that plays always run the working tree.
    package func link(into installation: String, lab: String) throws {
        let link = URL(
            filePath: "\(installation)/collections/ansible_collections/\(name.replacing(".", with: "/"))")
        try HostFiles.makePrivateFolder(link.deletingLastPathComponent().path)
        try? FileManager.default.removeItem(at: link)
        try FileManager.default.createSymbolicLink(atPath: link.path, withDestinationPath: "\(lab)/\(folder)")
    }
}
