package import DrillManifest
import Foundation
import Machines

/// The files of production's inventory, of which the sandbox's is a copy with other addresses.
///
/// The copy records their digest. Otherwise a changed variable would be drilled with its old value, and pass the gate.
package struct InventorySource {
    /// The inventory, a file or a folder, relative to the profile's files.
    package let path: String
    private let folder: String

    /// How the comment begins by which a copy records its source.
    package static let label = "# source-sha256: "

    package init(_ path: String, in folder: String) { (self.path, self.folder) = (path, folder) }

    /// Its files and those of the `group_vars` and `host_vars` beside it, whether git ignores the inventory or not.
    package func files(in tree: WorkingTree) -> [String] {
        let beside = path.lastIndex(of: "/").map { path[...$0] } ?? ""
        let places = [path, "\(beside)group_vars", "\(beside)host_vars"]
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

    /// The comment by which a copy records what it was made of.
    package func stamp(in tree: WorkingTree) -> String {
        var key = CacheKey()
        // A link that leads to no file has no variables.
        for file in files(in: tree) { try? key.add(file, file: "\(folder)/\(file)") }
        return Self.label + key.digest
    }

    /// Throws if a copy was made of other files than those that are there now.
    ///
    /// A copy without a stamp is the user's own work, and a clone may lack an inventory that git ignores.
    func check(copy: String, in tree: WorkingTree) throws {
        let text = (try? String(contentsOfFile: "\(folder)/\(copy)", encoding: .utf8)) ?? ""
        guard text.contains(Self.label), FileManager.default.fileExists(atPath: "\(folder)/\(path)"),
            !text.contains(stamp(in: tree))
        else { return }
        throw DrillError(
            "\(path) or its variables have changed since \(copy) was made", next: "drillctl init --refresh")
    }
}
