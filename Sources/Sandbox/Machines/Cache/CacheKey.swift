import Basics
import Boundary
import Foundation

/// The digest of everything that goes into a cache entry.
///
/// Inputs count by name and contents; the order in which they are added does not matter. A folder counts by the paths,
/// contents, executable bits and link targets of all files below it. Other mode bits are ignored, since they depend on
/// the umask of whoever checked the folder out. So are files that tools leave behind (`__pycache__`, an editor's
/// `.site.yml.swp`).
package struct CacheKey: Sendable {
    private var inputs: [String: String] = [:]

    /// A key with no inputs yet.
    package init() {}

    /// The digest of all inputs so far: SHA-256, as 64 hexadecimal digits.
    package var digest: String {
        let lines = inputs.sorted { $0.key < $1.key }.map { "\($0.key.utf8.sha256) \($0.value)\n" }
        return lines.joined().utf8.sha256
    }

    /// Adds a text.
    package mutating func add(_ name: String, string: String) {
        inputs[name] = "string " + string.utf8.sha256
    }

    /// Adds the contents of a file.
    package mutating func add(_ name: String, file path: String) throws {
        inputs[name] = "file " + (try FileDigest.sha256(of: path))
    }

    /// Adds everything in a folder, except the file or subfolder `excluded`.
    package mutating func add(_ name: String, folder path: String, except excluded: String? = nil) throws {
        let files = try FolderWalk.files(in: path).filter { file in
            !Self.isLeftByATool(file.path) && !(excluded.map { "\(file.path)/".hasPrefix("\($0)/") } ?? false)
        }
        try add(name, paths: files.map(\.path), in: path)
    }

    /// Adds only the files and links `paths` of a folder, as if it had no others.
    package mutating func add(_ name: String, paths: [String], in folder: String) throws {
        var key = CacheKey()
        for path in paths {
            switch try FolderWalk.item(path, in: folder)?.kind {
            case .file(let executable):
                try key.add("\(path)\(executable ? "*" : "")", file: "\(folder)/\(path)")
            case .link(let target): key.add("\(path)@", string: target)
            case .other, nil: break
            }
        }
        inputs[name] = "folder " + key.digest
    }

    /// Whether Python, vim or Emacs left the file there: compiled code, a swap file, a lock or a backup.
    package static func isLeftByATool(_ path: String) -> Bool {
        let name = path.split(separator: "/").last ?? ""
        return path.contains("__pycache__/") || name.hasPrefix(".#") || name.hasSuffix("~")
            || (name.hasPrefix(".") && name.hasSuffix(".swp"))
    }

    /// Adds the file or folder at the path.
    package mutating func add(_ name: String, fileOrFolder path: String) throws {
        if HostFiles.isFolder(path) { try add(name, folder: path) } else { try add(name, file: path) }
    }
}
