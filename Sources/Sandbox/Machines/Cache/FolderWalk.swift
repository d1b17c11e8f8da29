import Foundation

/// Lists what a folder contains, at any depth.
enum FolderWalk {
    enum Kind: Sendable, Hashable {
        case file(executable: Bool)
        case link(target: String)
        /// A pipe, a socket or a device.
        case other
    }

    struct Item: Sendable, Hashable {
        /// The path relative to the folder, such as `roles/base/tasks/main.yml`.
        var path: String
        var kind: Kind
        var bytes: Int64
        /// The space that it takes on the disk, in bytes: less than `bytes` for a sparse file.
        var bytesOnDisk: Int64
        /// In nanoseconds since 1970.
        var modified: Int64
    }

    /// Everything but the folders, sorted by path.
    static func files(in folder: String) throws -> [Item] {
        do {
            return try FileManager.default.subpathsOfDirectory(atPath: folder).sorted().compactMap {
                try item($0, in: folder)
            }
        } catch let error as MachineError {
            throw error
        } catch {
            throw MachineError("cannot read the folder \(folder)", lastSeen: "\(error)")
        }
    }

    /// The files of a cache entry, sorted by path, without those in its ``OwnedTree``s.
    static func files(inEntry entry: String) throws -> [Item] {
        let names = try FileManager.default.contentsOfDirectory(atPath: entry).filter { !OwnedTree.isOne($0) }
        return try names.sorted().flatMap { name in
            if let file = try item(name, in: entry) { return [file] }
            return try files(in: "\(entry)/\(name)").map { below in
                var below = below
                below.path = "\(name)/\(below.path)"
                return below
            }
        }
    }

    /// The item at a path relative to the folder; nil if it is a folder itself.
    static func item(_ path: String, in folder: String) throws -> Item? {
        var status = stat()
        guard lstat("\(folder)/\(path)", &status) == 0 else {
            throw MachineError.system("cannot inspect \(folder)/\(path)")
        }
        let kind: Kind
        switch status.st_mode & S_IFMT {
        case S_IFREG: kind = .file(executable: status.st_mode & S_IXUSR != 0)
        case S_IFLNK:
            kind = .link(
                target: try FileManager.default.destinationOfSymbolicLink(atPath: "\(folder)/\(path)"))
        case S_IFDIR: return nil
        default: kind = .other
        }
        #if os(Linux)
            let modified = status.st_mtim
        #else
            let modified = status.st_mtimespec
        #endif
        return Item(
            path: path, kind: kind, bytes: Int64(status.st_size), bytesOnDisk: Int64(status.st_blocks) * 512,
            modified: Int64(modified.tv_sec) * 1_000_000_000 + Int64(modified.tv_nsec))
    }
}
