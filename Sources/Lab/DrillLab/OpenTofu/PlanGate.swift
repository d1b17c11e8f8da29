import Boundary
package import DNSRules
import DrillManifest
import Evidence
package import FaultsAndProbes
import Machines
import PinnedTools
package import Provisioning
package import StrictYAML

/// The fidelity gate `Plan`: each root module is planned in the sandbox, and its plan is checked against the rules.
package struct PlanGate: Sendable {

    package let roots: [TofuRoot]
    package let rules: PlanRules

    private static let keys = PlanRules.keys + ["roots"]

    package init(_ node: YAMLNode, _ components: Components) throws {
        let files = components.files
        var keys = try node.mapping(keys: Self.keys + ["from"])
        // The rules may be in a separate file, so that changes to them can require a person's approval.
        if keys["from"] != nil {
            let path = try files.path(node.mapping(keys: ["from"]).require("from"))
            keys = try YAMLNode(contentsOf: "\(files.folder)/\(path)").mapping(keys: Self.keys)
        }
        let list = try keys.require("roots")
        roots = try list.oneOrMany().map { try TofuRoot($0, files: files) }
        guard !roots.isEmpty else { throw list.error("name at least one root module") }
        rules = try PlanRules(keys)
    }

    /// The root modules that are only planned and never applied, relative to the profile's files.
    package var plannedOnly: [String] { roots.filter { $0.isPlannedOnly && $0.path != "." }.map(\.path) }

}

extension Profile {
    /// Gives `plan.sh` the tools with `for: Plan`, and downloads them if an earlier attempt has failed.
    package func addingToolsForPlans(to testbed: Testbed, say: @escaping @Sendable (String) -> Void)
        async throws -> Testbed
    {
        let cache = try Cache.standard()
        let progress = BringUp(timings: cache.timings, say: say)
        guard
            let tools = try await ToolStore(cache: cache, manifest: manifest).fetchForPlans(
                progress: progress)
        else { return testbed }
        return testbed.with { $0.mounts.append(Mount(source: tools, target: "/tools-for-plans")) }
    }

}
