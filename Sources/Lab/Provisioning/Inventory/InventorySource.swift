package import DrillManifest
import Foundation
import Machines

/// The files of production's inventory, of which the sandbox's is a copy with other addresses.
///
/// The copy records their digest, so that a sandbox gets a new one after a variable was edited.
package struct InventorySource {
    /// The inventory, a file or a folder, relative to the profile's files.
    package let path: String
    private let folder: String

    /// The start of the comment in which a copy records the digest of its source.
    package static let label = "# source-sha256: "

    package init(_ path: String, in folder: String) {
        self.path = path
        self.folder = folder
    }

    /// The inventory and the folders of variables beside it.
    package var places: [String] {
        let beside = path.lastIndex(of: "/").map { path[...$0] } ?? ""
        return [path, "\(beside)group_vars", "\(beside)host_vars"]
    }

    /// Its files and those of the `group_vars` and `host_vars` beside it, whether git ignores the inventory or not.
    package func files(in tree: WorkingTree) -> [String] {
        guard tree.paths(following: path).isEmpty else { return places.flatMap(tree.paths(following:)) }
        let real = places.compactMap { WorkingTree.resolve($0, in: folder) }
        let files = real.flatMap { place in
            [place]
                + ((try? FileManager.default.subpathsOfDirectory(atPath: "\(folder)/\(place)")) ?? []).map {
                    "\(place)/\($0)"
                }
        }.filter { !tree.leadsOutside($0) && FileManager.default.contents(atPath: "\(folder)/\($0)") != nil }
        return files + places.filter { tree.isLink($0) && !tree.leadsOutside($0) }
    }

    /// Those of its files that no commit will show, since git ignores them or passes them through a filter.
    package func privateFiles(in tree: WorkingTree) -> [String] {
        let shown = Set(tree.paths).subtracting(tree.filtered)
        return files(in: tree).filter { !shown.contains($0) && !tree.isLink($0) }
    }

    /// The comment that records the digest of the source files, to be written into a copy.
    package func stamp(in tree: WorkingTree) -> String {
        var key = CacheKey()
        // A link that leads to no file has no variables.
        for file in files(in: tree) { try? key.add(file, file: "\(folder)/\(file)") }
        return Self.label + key.digest
    }

    /// Whether the source files have changed since a copy was made.
    ///
    /// False for a copy without a stamp, which the user wrote, and for a clone that lacks or has locked a private file.
    package func isNewer(than copy: String, in tree: WorkingTree) -> Bool {
        let text = (try? String(contentsOfFile: "\(folder)/\(copy)", encoding: .utf8)) ?? ""
        return text.contains(Self.label) && FileManager.default.fileExists(atPath: "\(folder)/\(path)")
            && !text.contains(stamp(in: tree)) && !isLocked(in: tree)
    }

    private func isLocked(in tree: WorkingTree) -> Bool {
        let filtered = files(in: tree).filter(tree.filtered.contains)
        return tree.unlockedTexts(among: filtered).count < Set(filtered).count
    }
}
