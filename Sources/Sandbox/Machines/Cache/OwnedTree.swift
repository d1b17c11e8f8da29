import Boundary
import Foundation

/// A folder of a cache entry whose files belong to subordinate ids, such as a container's root file system.
///
/// It is at the entry's top, and its name ends in `.tree`. The user can read it only as root of a user namespace, and
/// it holds thousands of files, so the manifest describes it as one thing.
struct OwnedTree: Codable, Sendable {
    var name: String
    /// The digest of its files' names, sizes, modes, owners and times.
    var listing: String
    /// The digest of its files' names, modes, owners and contents.
    var contents: String
    var bytesOnDisk: Int64

    private static let list =
        #"find . -printf '%p %y %s %m %U %G %T@ %l\0' | LC_ALL=C sort -z | openssl sha256 -r"#
    private static let read = "tar --create --sort=name --mtime=@0 --numeric-owner . | openssl sha256 -r"

    /// Whether a name at the top of an entry is that of an owned tree.
    static func isOne(_ name: String) -> Bool { name.hasSuffix(".tree") }

    /// Describes the owned trees of an entry, and flushes them to the disk.
    static func describe(in entry: String) async throws -> [OwnedTree] {
        var trees: [OwnedTree] = []
        for name in try FileManager.default.contentsOfDirectory(atPath: entry).sorted() where isOne(name) {
            let path = "\(entry)/\(name)"
            trees.append(
                try await OwnedTree(
                    name: name, listing: answer(of: list, in: path), contents: answer(of: read, in: path),
                    bytesOnDisk: Int64(answer(of: "sync --file-system . && du -sB1", in: path)) ?? 0))
        }
        return trees
    }

    /// What is wrong with the tree; nil if nothing is.
    ///
    /// The files' contents are read only if ``listing`` differs, or with `deep`.
    func damage(in entry: String, deep: Bool) async throws -> String? {
        let path = "\(entry)/\(name)"
        guard HostFiles.isFolder(path) else { return "\(name): it is not a folder" }
        if !deep, try await Self.answer(of: Self.list, in: path) == listing { return nil }
        return try await Self.answer(of: Self.read, in: path) == contents
            ? nil : "\(name): its files have changed"
    }

    /// The first word that a script prints in the folder.
    private static func answer(of script: String, in folder: String) async throws -> String {
        let said = try await HostCommand.run(
            SubordinateIDs.current().asRoot + [
                "bash", "-o", "pipefail", "-ec", #"cd "$0"; "# + script, folder,
            ],
            deadline: .seconds(900))
        guard said.succeeded else { throw MachineError("cannot read \(folder)", lastSeen: said.lastWords) }
        return String(said.text.prefix { !$0.isWhitespace })
    }
}
