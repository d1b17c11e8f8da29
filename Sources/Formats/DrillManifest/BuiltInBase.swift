import Foundation
import StrictYAML

/// A lab that comes with the program; a manifest chooses it under `base` and extends it.
package struct BuiltInBase: Sendable {
    /// The base with one machine; the base with three machines uses its files too.
    package static let oneNode = "one-node"
    package static let threeNodes = "three-nodes"
    /// The machine names of each base.
    package static let machines = [oneNode: ["pi1"], threeNodes: ["pi1", "pi2", "pi3"]]
    /// The folder in which the nodes keep the volumes of PersistentVolumeClaims.
    package static let volumes = "/mnt/volumes"
    /// The folder on the host with the files of the bases and of the `cluster` profile, whose files they share.
    package static var fixtures: String { "\(Installation.folder)/Fixtures" }

    /// The keys that a manifest with a base may not set, because the base's checkpoint is the same for every project.
    private static let reserved = ["image", "ansible"]

    package let name: String
    private let own: YAMLMapping
    private let common: YAMLMapping
    private let cluster: YAMLMapping

    /// The base of a manifest; nil if it names none.
    init?(namedIn manifest: YAMLMapping) throws {
        guard manifest["base"] != nil || manifest["gitops"] != nil else { return nil }
        name = try manifest.require("base").choice("base", among: Self.machines.keys)
        for node in Self.reserved.compactMap({ manifest[$0] }) {
            throw node.error("the base `\(name)` builds the machines; put your own steps under `provision`")
        }
        own = try YAMLNode(contentsOf: "\(Self.fixtures)/\(name)/base.yml").anyMapping()
        common = try YAMLNode(contentsOf: "\(Self.fixtures)/\(Self.oneNode)/base.yml").anyMapping()
        cluster = try YAMLNode(contentsOf: "\(Self.fixtures)/cluster/\(ProfileManifest.fileName)")
            .anyMapping()
    }

    /// The base's value for a manifest key.
    subscript(key: String) -> YAMLNode? { key == "image" ? cluster[key] : own[key] ?? common[key] }

    /// The base's machines, where a manifest's entry replaces the machine of the same name.
    func machines(replacedBy node: YAMLNode?) throws
        -> [ProfileManifest.MachineEntry]
    {
        let usual = try ProfileManifest.MachineEntry.all(in: own.require("machines"))
        guard let node else { return usual }
        let written = try ProfileManifest.MachineEntry.all(in: node)
        for (entry, machine) in zip(try node.entries(), written) {
            guard usual.map(\.name).contains(machine.name) else {
                let more = name == Self.oneNode ? "; for pi2 and pi3, write `base: \(Self.threeNodes)`" : ""
                throw entry.keyNode.error(
                    "the base `\(name)` has only \(usual.map(\.name).joined(separator: ", "))\(more)")
            }
            guard machine.name != "pi1" || machine.aliases.contains("pi1.home") else {
                throw node.error("the base's machine needs `pi1.home` among its `aliases`")
            }
        }
        return usual.map { one in written.first { $0.name == one.name } ?? one }
    }

    /// The base's tools; an item that is only a name refers to that tool of the `cluster` profile.
    func tools() throws -> [ProfileManifest.Tool] {
        let shared = try cluster.require("tools").list().map(ProfileManifest.Tool.init)
        return try common.require("tools").list().flatMap { node in
            guard !node.isMapping else { return [try ProfileManifest.Tool(node)] }
            let name = try node.choice("tool", among: shared.map(\.name))
            return shared.filter { $0.name == name }
        }
    }

    /// A manifest's `operator`, with the base's variables and ports.
    func completing(_ side: ProfileManifest.OperatorSide, files: ProfileFiles) throws
        -> ProfileManifest.OperatorSide
    {
        let base = try ProfileManifest.OperatorSide(common.require("operator"), files: files)
        var side = side
        side.environment.merge(base.environment) { written, _ in written }
        side.forwards = base.forwards + side.forwards
        return side
    }
}
