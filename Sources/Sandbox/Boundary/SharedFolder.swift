import Foundation

/// An open folder on the way to a ``SharedPath``.
///
/// Its contents are reached through its descriptor, so changing a folder above it cannot redirect the harness.
final class SharedFolder {
    /// For opening a path without access to its contents: O_PATH (open(2)), which Glibc does not offer to Swift.
    #if os(Linux)
        static let pathOnly: Int32 = 0o10_000_000
    #else
        static let pathOnly = O_RDONLY
    #endif

    private let descriptor: Int32
    private let path: String
    private let follows: Bool

    private init(_ descriptor: Int32, path: String, follows: Bool) {
        self.descriptor = descriptor
        self.path = path
        self.follows = follows
    }

    deinit { close(descriptor) }

    /// The root of the host's file system.
    static func root(follows: Bool) throws -> SharedFolder {
        let descriptor = Foundation.open("/", pathOnly | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else {
            throw BoundaryError.notShared(path: "/", reason: String(cString: strerror(errno)), code: errno)
        }
        return SharedFolder(descriptor, path: "", follows: follows)
    }

    /// Opens the subfolder of this name.
    func enter(_ name: String) throws -> SharedFolder {
        let entered = try open(name, Self.pathOnly | O_DIRECTORY)
        return SharedFolder(entered.descriptor, path: "\(path)/\(name)", follows: follows)
    }

    /// Opens an entry; if this creates a file, only its owner can access it.
    func open(_ name: String, _ flags: Int32) throws -> (descriptor: Int32, kind: mode_t) {
        let flags = flags | O_CLOEXEC | (follows ? 0 : O_NOFOLLOW)
        let opened = openat(descriptor, name, flags, 0o600)
        guard opened >= 0 else { throw failure(name) }
        var status = stat()
        guard fstat(opened, &status) == 0 else {
            let error = failure(name)
            close(opened)
            throw error
        }
        guard status.st_mode & S_IFMT != S_IFLNK else {
            // With O_PATH and O_NOFOLLOW, opening a link succeeds and gives the link itself (open(2)).
            close(opened)
            throw BoundaryError.link(path: "\(path)/\(name)")
        }
        return (opened, status.st_mode & S_IFMT)
    }

    /// The type of an entry, where a link counts as a link; nil if nothing is there.
    func kind(of name: String) -> mode_t? {
        var status = stat()
        let found = fstatat(descriptor, name, &status, AT_SYMLINK_NOFOLLOW) == 0
        return found ? status.st_mode & S_IFMT : nil
    }

    func makeFolder(_ name: String) throws {
        guard mkdirat(descriptor, name, 0o700) == 0 || errno == EEXIST else { throw failure(name) }
    }

    func unlink(_ name: String) throws {
        guard unlinkat(descriptor, name, 0) == 0 || errno == ENOENT else { throw failure(name) }
    }

    /// Renames an entry; if a link already has the new name, the link itself is replaced.
    func rename(_ name: String, to folder: SharedFolder, _ new: String) throws {
        guard renameat(descriptor, name, folder.descriptor, new) == 0 else {
            throw folder.failure(new)
        }
    }

    /// The error for a name that could not be used: a link that may not be followed, or the system's reason.
    private func failure(_ name: String) -> BoundaryError {
        let code = errno
        let place = "\(path)/\(name)"
        // For a link, O_NOFOLLOW gives ELOOP, or ENOTDIR if a folder was to be opened.
        if [ELOOP, ENOTDIR].contains(code), kind(of: name) == S_IFLNK { return .link(path: place) }
        return .notShared(path: place, reason: String(cString: strerror(code)), code: code)
    }
}
