import Runbooks
import StrictYAML

extension LabFacts {
    /// Adds the facts from a manifest; a file with only a `runbook` key adds none.
    mutating func read(_ manifest: YAMLMapping, in folder: String) throws {
        guard manifest["schema"] != nil else { return }
        for name in try manifest["base"].flatMap({ BuiltInBase.machines[try $0.string()] }) ?? [] {
            (machines[name], machines["\(name).home"]) = (name, name)
        }
        let entries = try manifest["machines"].map(ProfileManifest.MachineEntry.all)
        for machine in entries ?? [] {
            for name in [machine.name] + machine.aliases { machines[name] = machine.name }
        }
        users = try (manifest["image"].map(ProfileManifest.Image.init) ?? .init()).users
        startsInRepository = try manifest["root"]?.string() == "../.."
        // A mistake in a step is reported where the step is decoded, and an inventory need not be YAML.
        let inventories = (manifest["provision"]?.oneOrMany() ?? []).compactMap {
            try? $0.anyMapping()["ansible"]?.anyMapping()["inventory"]?.string()
        }
        groups = Set(inventories).sorted().compactMap { WorkingTree.resolve($0, in: folder) }
            .flatMap { Self.groups(in: try? YAMLNode(contentsOf: "\(folder)/\($0)", isForeign: true)) }.filter
        { $0 != "all" }
    }

    private static func groups(in node: YAMLNode?) -> [String] {
        ((try? node?.entries()) ?? []).flatMap {
            [$0.key] + groups(in: try? $0.value.anyMapping()["children"])
        }
    }
}
