import Boundary
import DrillManifest
import Evidence
import Foundation
import LabInfrastructure

/// Gives a sandbox the variables that the user's files have now, whether or not he has refreshed the inventory's copy.
extension ManifestProfile {
    /// Production's inventory; nil if the manifest names none.
    private var inventorySource: InventorySource? {
        guard manifest.files.tree != nil else { return nil }
        return manifest.production.inventory.map { InventorySource($0, in: manifest.files.folder) }
    }

    /// Those of its inventories that were made from production's.
    private var inventoryCopies: [String] {
        inventories.filter {
            HostFiles.text("\(manifest.files.folder)/\($0)")?.contains(InventorySource.label) == true
        }
    }

    /// The copies beside which a sandbox gets a `group_vars`; one that the user has put there stays as it is.
    var copiesWithGroupVariables: [String] {
        inventoryCopies.filter {
            manifest.files.tree?.paths(at: GroupVariables.folder(beside: $0)).isEmpty == true
        }
    }

    /// What stands for the edits since its inventories were written; nil if there are none.
    var stampOfEditedVariables: String? {
        guard let source = inventorySource, let tree = manifest.files.tree else { return nil }
        return inventories.contains { source.isNewer(than: $0, in: tree) } ? source.stamp(in: tree) : nil
    }

    /// Those of some files, deleted ones too, from which its inventories are made.
    package func inventoryFiles(among files: [String]) -> [String] {
        guard let source = inventorySource, let tree = manifest.files.tree, !inventoryCopies.isEmpty else {
            return []
        }
        let places = source.places + source.files(in: tree)
        return files.filter { $0.lies(in: places) }
    }

    /// The texts of its outdated inventories and of their `group_vars`, by their paths; the user's files stay as they are.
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

    private func refreshedCopies(of source: InventorySource, in tree: WorkingTree) async throws -> [String:
        String]
    {
        let outdated = inventories.filter { source.isNewer(than: $0, in: tree) }
        guard let copy = outdated.first else { return [:] }
        // No commit would show with which values a verdict was made.
        guard !tree.paths(following: source.path).isEmpty else {
            throw DrillError(
                "git ignores \(source.path), and it or its variables have changed since \(copy) was made",
                next: "drillctl init --refresh")
        }
        let inventory = try await InventoryCopy(
            of: source.path, configuration: manifest.ansible.configuration, in: tree)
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
