package import Foundation

/// One digest for files and folders of a checkout, which can be recomputed without this program.
///
/// It is the digest that this command prints in the base folder:
/// `find PATHS -type f -not -path '*/__pycache__/*' | LC_ALL=C sort | xargs sha256sum | sha256sum`.
package enum SourceDigest {
    /// What runs the drills, below the checkout.
    package static let harness = ["Package.swift", "Sources"]

    /// The digest, 64 lower-case hexadecimal digits.
    ///
    /// - Parameters:
    ///   - paths: files and folders, relative to the base folder.
    ///   - base: the folder that the paths start from.
    /// - Throws: ``EvidenceError`` with code `unreadable` if one of the paths does not exist or cannot be read.
    package static func of(_ paths: [String], in base: String) throws -> String {
        try of(paths, in: base, stored: [:])
    }

    /// Like ``of(_:in:)``, but uses git's stored content for the files that git converts.
    package static func of(_ paths: [String], in base: String, stored: [String: Data]) throws -> String {
        let files = try Set(paths.flatMap { try Self.files(at: $0, in: base) })
        return of(
            Dictionary(
                uniqueKeysWithValues: try files.map {
                    ($0, try stored[$0]?.sha256 ?? Files.sha256(of: "\(base)/\($0)"))
                }))
    }

    /// The same digest for files that were already read, from the digest of each file by its path.
    package static func of(_ digests: [String: String]) -> String {
        let lines = digests.sorted { strcmp($0.key, $1.key) < 0 }
            .map { path, digest in "\(digest)  \(path)\n" }
        return of(content: Data(lines.joined().utf8))
    }

    /// SHA-256 of one file's content, 64 lower-case hexadecimal digits.
    package static func of(content: Data) -> String { content.sha256 }

    /// The regular files at a path, relative to the base folder.
    package static func files(at path: String, in base: String) throws -> [String] {
        guard Files.isFolder(URL(filePath: "\(base)/\(path)")) else { return [path] }
        return try Files.regularFiles(below: "\(base)/\(path)")
            .map { String($0.dropFirst(base.count + 1)) }
            .filter { !$0.split(separator: "/").contains("__pycache__") }
    }

    static func content(_ path: String, in base: String) throws -> Data {
        do {
            return try Data(contentsOf: URL(filePath: "\(base)/\(path)"), options: .alwaysMapped)
        } catch {
            throw EvidenceError(.unreadable, "cannot read \(base)/\(path): \(error.localizedDescription)")
        }
    }
}
