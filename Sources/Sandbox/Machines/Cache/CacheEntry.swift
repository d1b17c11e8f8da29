import Foundation

/// A cache entry in use, which cannot be pruned as long as this object exists.
///
/// The entry's files never change. Code that keeps a path into it must keep this object too.
package final class CacheEntry: Sendable {
    /// What it is: `image`, `provisioned` or `checkpoint`.
    package let kind: String
    /// The digest of what went into it.
    package let key: String
    /// Its folder.
    package let path: String
    private let use: FileLock

    init(place: CachePlace, use: FileLock) {
        self.kind = place.kind
        self.key = place.key
        self.path = place.folder
        self.use = use
    }

    /// The path of the manifest with the files' digests; other entries add it to their key to depend on these exact bytes.
    package var manifest: String { "\(path)/\(Manifest.name)" }

    /// Checks that its files are still as they were built.
    ///
    /// - Parameter deep: Whether to read the contents of all files (about 1.4 GB a second), not only of those whose
    ///   time has changed.
    /// - Throws: `MachineError` that names the first damaged file.
    func verify(deep: Bool) async throws {
        guard let damage = try await Manifest.damage(of: path, key: key, deep: deep) else { return }
        throw MachineError(
            "\(kind) \(path) is damaged", lastSeen: damage,
            next: "drillctl cache prune --all, then try again")
    }

    /// Notes that a lab uses these entries, each of which needs the ones before it.
    ///
    /// `cache prune --keep` removes the least recently used entries first, so the later ones are noted as used earlier.
    static func noteUse(ofStages stages: [CacheEntry]) {
        let now = time(nil)
        for (age, stage) in stages.enumerated() { stage.use.touch(at: now - age) }
    }

    /// Ends the use of the entry, so that it may be pruned.
    func release() { use.release() }
}

/// The paths of one cache entry: its folder, its lock file and its temporary folders.
struct CachePlace: Sendable {
    let kind: String
    let key: String
    let folder: String

    init(root: String, kind: String, key: String) {
        self.kind = kind
        self.key = key
        self.folder = "\(root)/\(kind)/\(key.prefix(Self.nameLength))"
    }

    /// How many digits of the digest are used as the folder's name.
    static let nameLength = 16

    /// The lock file: locked shared to use the entry, exclusively to build or remove it.
    var lock: String { folder + ".lock" }
    /// The folder in which the entry is built.
    var staging: String { folder + ".staging" }
    /// The folder to which a damaged entry is moved, for inspection.
    var damaged: String { folder + ".damaged" }
    /// The folder to which the entry is moved before it is deleted.
    var removed: String { folder + ".removed" }

    /// Sets a damaged entry aside; the caller must hold the lock exclusively.
    func setAside() async throws {
        if exists(damaged) { try? await Disk.remove(damaged) }
        guard rename(folder, damaged) == 0 else { throw MachineError.system("cannot set \(folder) aside") }
    }

    /// The entry's name in messages, such as `image 1a2b3c4d`.
    var title: String { "\(kind) \(key.prefix(8))" }
}
