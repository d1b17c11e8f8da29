import Basics
import Boundary
import DrillManifest
import Evidence
import Foundation
import Provisioning

/// Gives a sandbox the current variables of the user's files, even if the inventory's copy has not been refreshed.
extension Profile {
    /// Production's inventory; nil if the manifest names none.
    private var inventorySource: InventorySource? {
        guard manifest.files.tree != nil else { return nil }
        return manifest.production.inventory.map { InventorySource($0, in: manifest.files.folder) }
    }

    /// The profile's inventories that were generated from production's.
    private var inventoryCopies: [String] {
        inventories.filter {
            HostFiles.text("\(manifest.files.folder)/\($0)")?.contains(InventorySource.label) == true
        }
    }

    /// The inventory copies that get a generated `group_vars` beside them, which are those without one of the user's own.
    var copiesWithGroupVariables: [String] {
        inventoryCopies.filter {
            manifest.files.tree?.paths(at: GroupVariables.folder(beside: $0)).isEmpty == true
        }
    }

    /// A digest of production's inventory if it was edited after the copies were written; otherwise nil.
    var stampOfEditedVariables: String? {
        guard let source = inventorySource, let tree = manifest.files.tree else { return nil }
        return inventories.contains { source.isNewer(than: $0, in: tree) } ? source.stamp(in: tree) : nil
    }

    /// Those of the given files, including deleted ones, that the inventory copies are generated from.
    package func inventoryFiles(among files: [String]) -> [String] {
        guard let source = inventorySource, let tree = manifest.files.tree, !inventoryCopies.isEmpty else {
            return []
        }
        let places = source.places + source.files(in: tree)
        return files.filter { $0.lies(in: places) }
    }

    /// New texts for the outdated inventory copies and for their `group_vars`, by path; the user's files are not changed.
    ///
    /// - Throws: An error if production's inventory cannot be read, or has a host that the manifest does not guard.
    package func derivedInventories() async throws -> [String: String] {
        guard let source = inventorySource else { return [:] }
        let tree = try WorkingTree(of: manifest.files.folder)
        var texts = try await refreshedCopies(of: source, in: tree)
        let variables = GroupVariables(of: source, in: tree)
        for copy in copiesWithGroupVariables {
            let text = texts[copy] ?? HostFiles.text("\(tree.folder)/\(copy)") ?? ""
            try texts.merge(variables.files(beside: copy, text: text)) { _, new in new }
        }
        return texts
    }

    /// One line for each value that an older release has copied into a file that git would add, and that no commit shows.
    package func exposedVariables() async throws -> [String] {
        guard let source = inventorySource, let tree = manifest.files.tree else { return [] }
        let hasPrivateFiles = !source.privateFiles(in: tree).isEmpty
        let history = tree.history(of: source.places + source.files(in: tree))
        var lines: [String] = []
        for copy in inventoryCopies where !tree.filtered.contains(copy) {
            let text = HostFiles.text("\(tree.folder)/\(copy)") ?? ""
            let unknown = try history.map { try InventoryCopy.variables(in: text, missingFrom: $0) } ?? [:]
            let canBeRead = FileManager.default.fileExists(atPath: "\(tree.folder)/\(source.path)")
            guard hasPrivateFiles || (!unknown.isEmpty && canBeRead) else { continue }
            let inventory = try await InventoryCopy(
                of: source.path, configuration: manifest.ansible.configuration, in: tree)
            // Ansible may compute a value, or write it in another way than its file does.
            let fresh = try inventory.rewritten(for: manifest).text
            let exposed = try InventoryCopy.variables(in: text, missingFrom: fresh).filter {
                unknown[$0.key] != nil
            }
            .merging(inventory.variablesExposed(by: text), uniquingKeysWith: min)
            lines += exposed.sorted { ($0.value, $0.key) < ($1.value, $1.key) }.map { name, line in
                "\(copy):\(line): the value of \(name) is from a file that no commit shows in clear; "
                    + "run `drillctl init --refresh`, and if it is a secret that was committed, change it in production"
            }
        }
        return lines
    }

    private func refreshedCopies(of source: InventorySource, in tree: WorkingTree) async throws -> [String:
        String]
    {
        let outdated = inventories.filter { source.isNewer(than: $0, in: tree) }
        guard let copy = outdated.first else { return [:] }
        // Refuse an ignored inventory: no commit would show which values a verdict was made with.
        guard !tree.paths(following: source.path).isEmpty else {
            throw DrillError(
                "git ignores \(source.path), and it or its variables have changed since \(copy) was made",
                next: "drillctl init --refresh")
        }
        let inventory = try await InventoryCopy(
            of: source.path, configuration: manifest.ansible.configuration, in: tree, isForSandbox: true)
        if let address = try inventory.addresses(missingFrom: manifest).first {
            throw DrillError(
                "\(source.path) has a host at \(address), which the manifest does not list as production's",
                next: "add that address to `production.networks`")
        }
        let text = try inventory.rewritten(for: manifest).text
        if let finding = try production().finding(in: text) {
            throw BoundaryError.prodAddress(path: "the sandbox's copy of \(source.path)", finding: finding)
        }
        return Dictionary(uniqueKeysWithValues: outdated.map { ($0, text) })
    }
}
