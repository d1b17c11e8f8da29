import Boundary
package import Foundation

/// Cache entries that hold one small file, and that can be replaced.
extension Cache {
    /// What is stored under a key; nil if nothing is.
    package func data(kind: String, key: CacheKey) async throws -> Data? {
        guard exists(CachePlace(root: root, kind: kind, key: key.digest).folder) else { return nil }
        let found = try await entry(kind: kind, key: key) { _ in throw Missing() }
        defer { found.release() }
        return FileManager.default.contents(atPath: "\(found.path)/data")
    }

    /// Stores data under a key; older data is replaced, unless somebody is reading it at this moment.
    package func store(_ data: Data, kind: String, key: CacheKey) async throws {
        let folder = CachePlace(root: root, kind: kind, key: key.digest).folder
        if exists(folder), let old = try listing(kind: kind, name: (folder as NSString).lastPathComponent) {
            _ = try await remove(old)
        }
        _ = try await entry(kind: kind, key: key) { try data.write(to: URL(filePath: "\($0)/data")) }
    }
}
