import Boundary
package import Foundation

/// Entries of one small file, which a newer one may replace.
extension Cache {
    /// What is stored under a key; nil if nothing is.
    package func data(kind: String, key: CacheKey) async throws -> Data? {
        guard exists(CachePlace(root: root, kind: kind, key: key.digest).folder) else { return nil }
        let found = try await entry(kind: kind, key: key) { _ in throw Missing() }
        defer { found.release() }
        return FileManager.default.contents(atPath: "\(found.path)/data")
    }

    /// Stores data under a key; older data stays only if somebody is just reading it.
    package func store(_ data: Data, kind: String, key: CacheKey) async throws {
        let folder = CachePlace(root: root, kind: kind, key: key.digest).folder
        if exists(folder), let old = try listing(kind: kind, name: (folder as NSString).lastPathComponent) {
            _ = try await remove(old)
        }
        _ = try await entry(kind: kind, key: key) { try data.write(to: URL(filePath: "\($0)/data")) }
    }
}
