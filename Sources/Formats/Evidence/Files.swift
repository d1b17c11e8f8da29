import Foundation

/// The file operations for evidence, whose writes survive a crash of the process or the host.
enum Files {
    /// Replaces a file atomically: readers see the old content or the new one, also after a power cut.
    static func replace(_ file: URL, with data: Data) throws {
        let temporary = sibling(of: file)
        let descriptor = open(temporary.path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o644)
        guard descriptor >= 0 else { throw EvidenceError.system("write", file.path, errno: errno) }
        var failure = writeAll(data, to: descriptor)
        if failure == 0, fsync(descriptor) != 0 { failure = errno }
        if close(descriptor) != 0, failure == 0 { failure = errno }
        if failure == 0, rename(temporary.path, file.path) != 0 { failure = errno }
        guard failure == 0 else {
            unlink(temporary.path)
            throw EvidenceError.system("write", file.path, errno: failure)
        }
        sync(file.deletingLastPathComponent())
    }

    /// Points a link at a name in the same folder, atomically.
    static func replaceLink(_ link: URL, to name: String) throws {
        let temporary = sibling(of: link)
        guard symlink(name, temporary.path) == 0 else {
            throw EvidenceError.system("make the link", link.path, errno: errno)
        }
        guard rename(temporary.path, link.path) == 0 else {
            let failure = errno
            unlink(temporary.path)
            throw EvidenceError.system("replace the link", link.path, errno: failure)
        }
        sync(link.deletingLastPathComponent())
    }

    /// Creates one folder; returns false if something with that name exists already.
    static func makeFolder(_ folder: URL) throws -> Bool {
        if mkdir(folder.path, 0o755) == 0 { return true }
        if errno == EEXIST { return false }
        throw EvidenceError.system("make the folder", folder.path, errno: errno)
    }

    /// Creates a folder and all missing folders above it.
    static func makeFolders(_ folder: URL) throws {
        if isFolder(folder) { return }
        let parent = folder.deletingLastPathComponent()
        if parent.path != folder.path { try makeFolders(parent) }
        // Another process may have created it in the meantime, which is fine.
        guard try makeFolder(folder) || isFolder(folder) else {
            throw EvidenceError.system("make the folder", folder.path, errno: ENOTDIR)
        }
    }

    /// Whether this is a folder, or a link to one.
    static func isFolder(_ url: URL) -> Bool {
        var isFolder: ObjCBool = false
        return FileManager.default.fileExists(atPath: url.path, isDirectory: &isFolder) && isFolder.boolValue
    }

    /// The folders in a folder, sorted by name, without hidden ones and links.
    static func folders(in folder: URL) throws -> [URL] {
        try names(in: folder.path).filter { !$0.hasPrefix(".") }.map { folder.appending(path: $0) }
            .filter { isFolder($0) && !isLink($0) }
    }

    /// The folders three levels below a folder, as a case's folder is, by their relative paths; links are skipped.
    static func caseFolders(below root: String) -> [String] {
        (0..<3).reduce([""]) { parents, level in
            parents.flatMap { parent in
                let visible = ((try? names(in: "\(root)/\(parent)")) ?? []).filter { !$0.hasPrefix(".") }
                return visible.map { level == 0 ? $0 : "\(parent)/\($0)" }.filter { path in
                    var status = stat()
                    return lstat("\(root)/\(path)", &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
                }
            }
        }
    }

    /// The regular files below a folder, sorted by name; links are skipped, and an unreadable folder is an error.
    static func regularFiles(below folder: String) throws -> [String] {
        try names(in: folder).flatMap { name -> [String] in
            let path = "\(folder)/\(name)"
            return switch try type(of: path) {
            case .typeRegular?: [path]
            case .typeDirectory?: try regularFiles(below: path)
            default: []
            }
        }
    }

    /// The type of the file at a path; a link is not followed.
    static func type(of path: String) throws -> FileAttributeType? {
        do {
            return try FileManager.default.attributesOfItem(atPath: path)[.type] as? FileAttributeType
        } catch {
            throw EvidenceError(.unreadable, "cannot inspect \(path): \(error.localizedDescription)")
        }
    }

    static func sha256(of path: String) throws -> String {
        guard let digest = RunningDigest.of(file: path) else {
            throw EvidenceError(.unreadable, "cannot read \(path): \(String(cString: strerror(errno)))")
        }
        return digest
    }

    /// The content of a regular file of at most `megabytes`.
    static func data(of path: String, atMost megabytes: Int) throws -> Data {
        func unreadable(_ reason: String) -> EvidenceError {
            EvidenceError(.unreadable, "cannot read \(path): \(reason)")
        }
        var status = stat()
        guard stat(path, &status) == 0 else { throw unreadable(String(cString: strerror(errno))) }
        guard status.st_mode & S_IFMT == S_IFREG else { throw unreadable("it is not a regular file") }
        guard status.st_size <= megabytes << 20 else {
            throw unreadable("it is larger than the limit of \(megabytes) MB")
        }
        guard let data = FileManager.default.contents(atPath: path) else {
            throw unreadable(String(cString: strerror(errno)))
        }
        return data
    }

    /// The names in a folder, sorted.
    static func names(in folder: String) throws -> [String] {
        do {
            return try FileManager.default.contentsOfDirectory(atPath: folder).sorted()
        } catch {
            throw EvidenceError(.unreadable, "cannot list \(folder): \(error.localizedDescription)")
        }
    }

    private static func isLink(_ url: URL) -> Bool {
        (try? FileManager.default.destinationOfSymbolicLink(atPath: url.path)) != nil
    }

    /// A new hidden name in the same folder, so that a rename stays within the file system.
    private static func sibling(of file: URL) -> URL {
        let name = ".\(file.lastPathComponent).\(getpid())-\(UInt32.random(in: 0...UInt32.max)).tmp"
        return file.deletingLastPathComponent().appending(path: name)
    }

    /// Writes all bytes, beginning at an offset in the file; returns 0, or the `errno`.
    static func writeAll(_ data: Data, to descriptor: Int32, at start: off_t = 0) -> Int32 {
        data.withUnsafeBytes { bytes in
            var written = 0
            while written < bytes.count {
                let count = pwrite(
                    descriptor, bytes.baseAddress?.advanced(by: written), bytes.count - written,
                    start + off_t(written))
                if count < 0 {
                    if errno == EINTR { continue }
                    return errno
                }
                written += count
            }
            return 0
        }
    }

    /// Flushes a file, or the names in a folder, to the disk, as far as the file system supports it.
    static func sync(_ place: URL) {
        let descriptor = open(place.path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return }
        fsync(descriptor)
        close(descriptor)
    }
}
