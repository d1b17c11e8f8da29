import Foundation

#if canImport(System)
    import System
#else
    import SystemPackage
#endif

/// Small helpers for the host's file system.
package enum HostFiles {
    /// Opens a log for appending, readable by its owner alone.
    static func openLog(_ path: String) throws -> FileDescriptor {
        try FileDescriptor.open(
            FilePath(path), .writeOnly, options: [.create, .append, .closeOnExec],
            permissions: [.ownerReadWrite])
    }

    /// Makes a folder, and those above it, for its owner alone.
    package static func makePrivateFolder(_ path: String) throws {
        // Use mkdir, since Foundation sets the mode only afterwards, and another command would refuse the still open folder.
        var folder = FilePath(root: FilePath(path).root)
        for part in FilePath(path).components {
            folder.append(part)
            mkdir(folder.string, 0o700)
        }
        // If mkdir has failed, this call throws an error with the reason.
        try FileManager.default.createDirectory(
            atPath: path, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    }

    /// Whether there is a folder at a path, or a link to one.
    package static func isFolder(_ path: String) -> Bool {
        var isFolder: ObjCBool = false
        return FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) && isFolder.boolValue
    }

    /// The path of another program of this package, which is built into the same folder as the running one.
    package static func built(_ name: String) -> String {
        let program = Bundle.main.executableURL ?? URL(filePath: CommandLine.arguments[0])
        return program.resolvingSymlinksInPath().deletingLastPathComponent().appending(path: name).path
    }

    package static func isExecutable(_ path: String) -> Bool {
        FileManager.default.isExecutableFile(atPath: path)
    }

    package static func write(_ text: String, to path: String) throws {
        try Data(text.utf8).write(to: URL(fileURLWithPath: path), options: .atomic)
    }

    /// The text of a file; nil when it cannot be read.
    package static func text(_ path: String) -> String? {
        FileManager.default.contents(atPath: path).map { String(decoding: $0, as: UTF8.self) }
    }
}
