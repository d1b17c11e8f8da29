import DrillManifest
import Foundation
import Machines

extension WorkingTree {
    /// A copy of these files in the cache, in the entry's folder `files`; copies that nobody uses any more are removed.
    ///
    /// - Parameters:
    ///   - clones: Other repositories, whose files are added at their places.
    ///   - texts: Other contents for some of these files.
    func snapshot(
        in cache: Cache, replacing addresses: [String: String], with clones: [ProfileFiles.Clone] = [],
        texts: [String: String] = [:]
    ) async throws -> CacheEntry {
        let files = FileManager.default
        let kind = "files"
        let trees = [(place: "", tree: self)] + clones.map { ("\($0.seed.place)/", $0.tree) }
        var key = CacheKey()
        key.add("/addresses", string: "\(addresses.sorted(by: <))")
        key.add("/texts", string: "\(texts.sorted(by: <))")
        var links: [String: String] = [:]
        for (place, tree) in trees {
            for path in tree.paths {
                let file = "\(tree.folder)/\(path)"
                if let target = try? files.destinationOfSymbolicLink(atPath: file) {
                    key.add("\(place)\(path)@", string: target)
                    if !tree.leadsOutside(path) { links[place + path] = target }
                } else if tree.withheld.contains(path) {
                    key.add("\(place)\(path)?", string: "")
                } else {
                    try key.add(place + path + (files.isExecutableFile(atPath: file) ? "*" : ""), file: file)
                }
            }
        }
        let entry = try await cache.entry(kind: kind, key: key) { folder in
            for (place, tree) in trees {
                try tree.keeping(tree.paths.filter { !tree.isLink($0) })
                    .copy(
                        to: "\(folder)/files/\(place)", replacing: addresses,
                        texts: place.isEmpty ? texts : [:])
            }
        }
        // The cache refuses an entry with links, since a sandbox could have left them. These links are the user's own and
        // part of the key, so they are added to the finished entry, by whichever process comes first.
        for (path, target) in links {
            let link = URL(filePath: "\(entry.path)/files/\(path)")
            try files.createDirectory(at: link.deletingLastPathComponent(), withIntermediateDirectories: true)
            do {
                try files.createSymbolicLink(atPath: link.path, withDestinationPath: target)
            } catch  where (try? files.destinationOfSymbolicLink(atPath: link.path)) == target {}
        }
        for old in try cache.list() where old.kind == kind && old.state == .ready {
            _ = try await cache.remove(old)
        }
        return entry
    }
}
