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

    /// What stands for the edits since its inventories were written; nil if there are none.
    var stampOfEditedVariables: String? {
        guard let source = inventorySource, let tree = manifest.files.tree else { return nil }
        return inventories.contains { source.isNewer(than: $0, in: tree) } ? source.stamp(in: tree) : nil
    }

    /// Those of some files, deleted ones too, from which its inventories are made.
    func inventoryFiles(among files: [String]) -> [String] {
        guard let source = inventorySource, let tree = manifest.files.tree,
            inventories.contains(where: {
                HostFiles.text("\(tree.folder)/\($0)")?.contains(InventorySource.label) == true
            })
        else { return [] }
        let places = source.places + source.files(in: tree)
        return files.filter { $0.lies(in: places) }
    }

    /// New texts for those of its inventories that are out of date, by their paths; the user's files stay as they are.
    ///
    /// - Throws: An error if production's inventory cannot be read, or has a host that the manifest does not guard.
    package func derivedInventories() async throws -> [String: String] {
        guard let source = inventorySource else { return [:] }
        let tree = try WorkingTree(of: manifest.files.folder)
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
