import DrillManifest
import Evidence
import Foundation

extension Profile {
    /// The SHA-256 of a case, the probes and the stores, including the current content of the files that they name.
    package func digest(drill: String, case name: String) throws -> String? {
        try checks().digest(drill: drill, case: name)
    }

    /// The manifest's checks, including the current content of the files that they name.
    func checks() throws -> ManifestChecks {
        let root = manifest.files.folder
        // The same files that the gate finds at a commit.
        let paths =
            try manifest.files.tree.map { tree in
                tree.paths.filter { !tree.isLink($0) && !tree.ofSubmodules.contains($0) }
            }
            ?? FileManager.default.contentsOfDirectory(atPath: root).filter { $0 != "mine" }
            .flatMap { try SourceDigest.files(at: $0, in: root) }
        func checks(with stored: [String: Data]) throws -> ManifestChecks {
            try ManifestChecks(
                manifest.document, in: String(manifest.folder.dropFirst(root.count + 1)), among: paths
            ) { path in
                (stored[path] ?? FileManager.default.contents(atPath: "\(root)/\(path)")).map {
                    String(decoding: $0, as: UTF8.self)
                }
            }
        }
        let onDisk = try checks(with: [:])
        let stored = Git(in: root).storedContents(at: Array(onDisk.namedFiles))
        return try stored.isEmpty ? onDisk : checks(with: stored)
    }
}
