import Boundary
package import DrillManifest
import Foundation
import Yams

/// Restores the precedence of the variables in an inventory's `group_vars`.
///
/// The sandbox's copy has them inside the inventory file, where any `group_vars/all` would override them. So they are also
/// written to a `group_vars` folder beside that copy.
package struct GroupVariables {
    /// The names that production's `group_vars` define for each group.
    private var names: [String: Set<String>] = [:]

    package init(of source: InventorySource, in tree: WorkingTree) {
        let isFolder = HostFiles.isFolder("\(tree.folder)/\(source.path)")
        let place = isFolder ? "\(source.path)/group_vars" : Self.folder(beside: source.path)
        // Only a file that Ansible has read for the copy counts, and that is never one outside the repository.
        let read = Set(source.files(in: tree))
        for entry in Self.entries(of: place, in: tree) {
            let group = entry.replacing(Self.ending, with: "")
            for file in Self.files(at: "\(place)/\(entry)", in: tree) where read.contains(file) {
                let variables = try? Yams.compose(yaml: HostFiles.text("\(tree.folder)/\(file)") ?? "")?
                    .mapping
                names[group, default: []].formUnion(variables?.keys.compactMap(\.string) ?? [])
            }
        }
    }

    /// The `group_vars` folder that Ansible reads for an inventory file.
    package static func folder(beside inventory: String) -> String {
        inventory.parent.isEmpty ? "group_vars" : "\(inventory.parent)/group_vars"
    }

    /// The `group_vars` files to write beside the copy, by path; their values come from the copy, with sandbox addresses.
    package func files(beside copy: String, text: String) throws -> [String: String] {
        var files: [String: String] = [:]
        func add(_ groups: Node?) throws {
            for (key, group) in groups?.mapping ?? [:] {
                let name = key.string ?? ""
                let own = (group["vars"]?.mapping ?? [:]).filter {
                    names[name]?.contains($0.key.string ?? "") == true
                }
                if !own.isEmpty {
                    files["\(Self.folder(beside: copy))/\(name).yml"] = try Yams.serialize(
                        node: Node(own.map { ($0.key, $0.value) }), width: -1, allowUnicode: true)
                }
                try add(group["children"])
            }
        }
        try add(Yams.compose(yaml: text))
        return files
    }

    private static var ending: Regex<Substring> { /\.(?:ya?ml|json)$/ }

    /// The files at or below a path, without links; the depth is limited, since a link may form a loop.
    private static func files(at path: String, in tree: WorkingTree, depth: Int = 4) -> [String] {
        guard depth > 0, let real = WorkingTree.resolve(path, in: tree.folder) else { return [] }
        guard HostFiles.isFolder("\(tree.folder)/\(real)") else { return [real] }
        return entries(of: real, in: tree).filter { !$0.contains(".") || $0.contains(ending) }
            .flatMap { files(at: "\(real)/\($0)", in: tree, depth: depth - 1) }
    }

    private static func entries(of folder: String, in tree: WorkingTree) -> [String] {
        let all = (try? FileManager.default.contentsOfDirectory(atPath: "\(tree.folder)/\(folder)")) ?? []
        return all.filter { !$0.hasPrefix(".") && !$0.hasSuffix("~") }
    }
}
