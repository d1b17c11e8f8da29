import Boundary
import Foundation
import Synchronization

/// What a cache entry holds, in its `manifest.json`: an entry without one was never finished.
struct Manifest: Codable, Sendable {
    /// One file.
    struct File: Codable, Sendable, Hashable {
        var path: String
        var bytes: Int64
        /// In nanoseconds since 1970.
        var modified: Int64
        var sha256: String
    }

    static let name = "manifest.json"

    var kind: String
    var key: String
    var made: Date
    /// How long it took to build.
    var seconds: Double
    var files: [File]
    var trees: [OwnedTree] = []

    /// Describes all files in a folder, and flushes them to the disk.
    ///
    /// - Throws: ``MachineError`` if the folder holds anything but files and folders. No cache entry needs a link, and
    ///   a later restore could follow one that a sandbox left there.
    static func describe(_ folder: String, kind: String, key: String, took: Duration) throws -> Manifest {
        let items = try FolderWalk.files(inEntry: folder)
        let results = Mutex<[Int: Result<File, any Error>]>([:])
        // A checkpoint has gigabytes, so the digests are computed on all processors.
        DispatchQueue.concurrentPerform(iterations: items.count) { index in
            let result = Result { try File(flushing: items[index], in: folder) }
            results.withLock { $0[index] = result }
        }
        let files = try results.withLock { $0 }.sorted { $0.key < $1.key }.map { try $0.value.get() }
        return Manifest(kind: kind, key: key, made: Date(), seconds: took / .seconds(1), files: files)
    }

    func write(to folder: String) throws {
        let path = "\(folder)/\(Self.name)"
        try save(self, at: path)
        try Disk.flush(path)
        try Disk.flush(folder)
    }

    /// What is wrong with an entry; nil if nothing is.
    ///
    /// It compares the size and time of every file, which takes microseconds. It reads the contents only of files whose
    /// time differs, or of all files with `deep`.
    ///
    /// - Parameter key: The key that the entry must have been built for, or the beginning of it.
    static func damage(of folder: String, key: String, deep: Bool) async throws -> String? {
        guard let manifest = saved(Manifest.self, at: "\(folder)/\(Self.name)") else {
            return "its manifest cannot be read"
        }
        guard manifest.key.hasPrefix(key) else { return "it was made for another key, \(manifest.key)" }
        for tree in manifest.trees {
            if let damage = try await tree.damage(in: folder, deep: deep) { return damage }
        }
        return try await Disk.onOwnThread { () -> String? in
            for file in manifest.files {
                do {
                    if let damage = try file.damage(in: folder, deep: deep) {
                        return "\(file.path): \(damage)"
                    }
                } catch {
                    return "\(error)"
                }
            }
            return nil
        }
    }
}

extension Manifest.File {
    fileprivate init(flushing item: FolderWalk.Item, in folder: String) throws {
        let path = "\(folder)/\(item.path)"
        guard case .file = item.kind else {
            throw MachineError(
                "\(path) is neither a file nor a folder, so the build is not cached",
                next: "see which play or script left it there")
        }
        let sha256 = try FileDigest.sha256(of: SharedPath(path))
        try Disk.flush(path)
        self.init(path: item.path, bytes: item.bytes, modified: item.modified, sha256: sha256)
    }

    fileprivate func damage(in folder: String, deep: Bool) throws -> String? {
        guard let item = try FolderWalk.item(path, in: folder), case .file = item.kind else {
            return "it is not a file"
        }
        guard item.bytes == bytes else { return "\(item.bytes) bytes instead of \(bytes)" }
        guard deep || item.modified != modified else { return nil }
        let seen = try FileDigest.sha256(of: SharedPath("\(folder)/\(path)"))
        return seen == sha256 ? nil : "its contents have changed"
    }
}
