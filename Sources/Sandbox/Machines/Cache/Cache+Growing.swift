import Boundary
import Foundation

/// A cache entry whose files go on changing, and belong to subordinate ids.
///
/// It is listed and pruned like any other.
package struct GrowingEntry: Sendable {
    /// The name of its folder, which no manifest describes, and of the file with that folder's size.
    private static let folderName = "growing.tree"
    private static let sizeFile = "growing.size"

    fileprivate let entry: CacheEntry

    package var path: String { entry.path }
    /// The folder to fill, which its user must make.
    package var folder: String { "\(entry.path)/\(Self.folderName)" }

    /// Measures the folder for `drillctl cache`, which cannot look into it.
    package func noteSize() async throws {
        let said = try await HostCommand.run(Disk.asOwner + ["du", "-sB1", folder], deadline: .seconds(300))
        try HostFiles.write(String(said.text.prefix(while: \.isNumber)), to: "\(entry.path)/\(Self.sizeFile)")
    }

    static func bytes(in entry: String) -> Int64 {
        HostFiles.text("\(entry)/\(sizeFile)").flatMap { Int64($0) } ?? 0
    }
}

extension Cache {
    package func growingEntry(kind: String, key: CacheKey) async throws -> GrowingEntry {
        GrowingEntry(entry: try await entry(kind: kind, key: key) { _ in })
    }

    /// Removes the least recently used entries of one kind, until those that nobody uses take at most so many bytes.
    package func shrink(kind: String, toBytes limit: Int64) async throws {
        let names = try FileManager.default.contentsOfDirectory(atPath: "\(root)/\(kind)").filter {
            !$0.contains(".")
        }
        let unused = try names.compactMap { try listing(kind: kind, name: $0) }.filter { $0.state == .ready }
        var bytes: Int64 = 0
        for item in unused.sorted(by: { $0.lastUsed > $1.lastUsed }) {
            bytes += item.bytes
            if bytes > limit { _ = try await remove(item) }
        }
    }
}
