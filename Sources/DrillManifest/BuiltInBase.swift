import Foundation
import StrictYAML

/// A lab that comes with the program, which a manifest names under `base` and adds to.
package struct BuiltInBase: Sendable {
    /// The only one so far.
    package static let oneNode = "one-node"
    /// The host's folder with its files, and with those of `cluster`, which it shares.
    package static var fixtures: String { "\(Installation.folder)/Fixtures" }

    /// The keys that only the base has: its checkpoint is the same for every project.
    private static let reserved = ["image", "provision", "ansible"]

    private let own: YAMLMapping
    private let cluster: YAMLMapping

    /// The base of a manifest; nil if it names none.
    init?(namedIn manifest: YAMLMapping) throws {
        guard manifest["base"] != nil || manifest["gitops"] != nil else { return nil }
        let name = try manifest.require("base").choice("base", among: [Self.oneNode])
        for node in Self.reserved.compactMap({ manifest[$0] }) {
            throw node.error("the base `\(name)` builds the machine; put your own steps under `afterBoot`")
        }
        if let machines = manifest["machines"] {
            let aliases = try machines.mapping(keys: ["pi1"]).require("pi1").anyMapping()["aliases"]
            guard try aliases?.oneOrMany().contains(where: { try $0.string() == "pi1.home" }) == true else {
                throw machines.error("the base's machine needs `pi1.home` among its `aliases`")
            }
        }
        own = try YAMLNode(contentsOf: "\(Self.fixtures)/\(name)/base.yml").anyMapping()
        cluster = try YAMLNode(contentsOf: "\(Self.fixtures)/cluster/\(ProfileManifest.fileName)")
            .anyMapping()
    }

    /// Its value for a key of a manifest.
    subscript(key: String) -> YAMLNode? { key == "image" ? cluster[key] : own[key] }

    /// Its tools; a bare name stands for `cluster`'s entry.
    func tools() throws -> [ProfileManifest.Tool] {
        let shared = try cluster.require("tools").list().map(ProfileManifest.Tool.init)
        return try own.require("tools").list().flatMap { node in
            guard !node.isMapping else { return [try ProfileManifest.Tool(node)] }
            let name = try node.choice("tool", among: shared.map(\.name))
            return shared.filter { $0.name == name }
        }
    }

    /// A manifest's `operator`, with the base's variables and ports.
    func completing(_ side: ProfileManifest.OperatorSide, files: ProfileFiles) throws
        -> ProfileManifest.OperatorSide
    {
        let base = try ProfileManifest.OperatorSide(own.require("operator"), files: files)
        var side = side
        side.environment.merge(base.environment) { written, _ in written }
        side.forwards = base.forwards + side.forwards
        return side
    }
}
