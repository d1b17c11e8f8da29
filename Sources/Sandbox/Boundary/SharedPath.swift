package import Foundation

/// A host path that a sandbox can write to as well, so no link in it is followed.
///
/// Root in the sandbox could leave a link there, to one of the operator's files or to the socket of a host daemon, and the
/// harness would follow it. So each part of the path is opened separately, relative to the one before it, with `O_NOFOLLOW`
/// (open(2)).
package struct SharedPath: Sendable, CustomStringConvertible {
    /// The absolute path.
    package let description: String
    private let wall: Wall

    /// Names a path; nothing is looked at yet.
    ///
    /// - Parameter path: An absolute path as realpath(3) gives it: no part may be a link, even above the shared folder.
    package init(_ path: String, wall: Wall = .whole) {
        description = path
        self.wall = wall
    }

    /// Whether there is anything at the path, a link included.
    ///
    /// - Throws: `BoundaryError.link` if a folder on the way is a link.
    package func exists() throws -> Bool {
        do { return try inFolder { $0.kind(of: $1) } != nil } catch BoundaryError.notShared { return false }
    }

    /// What is done with a file's bytes.
    package enum Access: Sendable {
        case readOnly, writeOnly, readWrite

        fileprivate var flags: Int32 {
            switch self {
            case .readOnly: O_RDONLY
            case .writeOnly: O_WRONLY
            case .readWrite: O_RDWR
            }
        }
    }

    /// Opens a regular file; anything else, such as a pipe that nobody ever writes to, is an error.
    ///
    /// - Throws: `BoundaryError.link` if the file or a folder on the way is a link, `.notShared` with the reason
    ///   otherwise.
    package func handle(_ access: Access) throws -> FileHandle {
        try inFolder { folder, name in
            let file = try folder.open(name, access.flags | O_NONBLOCK)
            guard file.kind == S_IFREG else {
                close(file.descriptor)
                throw BoundaryError.notShared(path: description, reason: "it is not a file")
            }
            return FileHandle(fileDescriptor: file.descriptor, closeOnDealloc: true)
        }
    }

    /// The contents of a file.
    ///
    /// - Throws: As ``handle(_:)``; `.notShared` if it has more than 16 MiB: no file that is read whole should.
    package func data() throws -> Data {
        let limit = 16 << 20
        let data = try handle(.readOnly).read(upToCount: limit + 1) ?? Data()
        guard data.count <= limit else {
            throw BoundaryError.notShared(path: description, reason: "it has more than \(limit) bytes")
        }
        return data
    }

    /// A file's text.
    ///
    /// - Throws: As ``data()``.
    package func text() throws -> String { String(decoding: try data(), as: UTF8.self) }

    /// Replaces whatever is at the path with a file of these bytes, which only its owner can read.
    ///
    /// - Throws: As ``handle(_:)``.
    package func replace(with data: some DataProtocol) throws {
        try inFolder { folder, name in
            let fresh = ".\(name).\(UInt32.random(in: .min ... .max))"
            let file = try folder.open(fresh, O_WRONLY | O_CREAT | O_EXCL).descriptor
            do {
                let handle = FileHandle(fileDescriptor: file, closeOnDealloc: true)
                try handle.write(contentsOf: data)
                try handle.close()
                try folder.rename(fresh, to: folder, name)
            } catch {
                try? folder.unlink(fresh)
                throw error
            }
        }
    }

    /// Makes a folder that only its owner can enter, if there is none.
    ///
    /// - Throws: `BoundaryError.link` if it or a folder on the way is a link, `.notShared` otherwise.
    package func makeFolder() throws {
        try inFolder { folder, name in
            try folder.makeFolder(name)
            _ = try folder.enter(name)
        }
    }

    /// Removes a file or a link; it is no error when there is none.
    ///
    /// - Throws: As ``handle(_:)``.
    package func remove() throws { try inFolder { try $0.unlink($1) } }

    /// Moves a file or a folder to another path on the same file system.
    ///
    /// - Throws: As ``handle(_:)``.
    package func move(to place: SharedPath) throws {
        try inFolder { folder, name in
            try place.inFolder { try folder.rename(name, to: $0, $1) }
        }
    }

    /// Opens a Unix socket, so that connections reach this one even if another takes its path.
    ///
    /// - Throws: As ``handle(_:)``; `.notShared` if it is no socket.
    package func hold() throws -> HeldSocket {
        try inFolder { folder, name in
            let file = try folder.open(name, SharedFolder.pathOnly)
            guard file.kind == S_IFSOCK else {
                close(file.descriptor)
                throw BoundaryError.notShared(path: description, reason: "it is not a socket")
            }
            return HeldSocket(file.descriptor)
        }
    }

    /// Opens the folder that holds the last part of the path, and calls `body` with that folder and part.
    private func inFolder<Value>(_ body: (SharedFolder, String) throws -> Value) throws -> Value {
        var parts = description.split(separator: "/").map(String.init)
        guard description.hasPrefix("/"), let last = parts.popLast() else {
            throw BoundaryError.notShared(path: description, reason: "it is not an absolute path")
        }
        var folder = try SharedFolder.root(follows: !wall.has(.links))
        for part in parts { folder = try folder.enter(part) }
        return try body(folder, last)
    }
}
