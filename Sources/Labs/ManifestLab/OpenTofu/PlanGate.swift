import Boundary
package import DNSRules
package import DrillEngine
import DrillManifest
import Evidence
package import FaultsAndProbes
import Machines
import PinnedTools
package import StrictYAML

/// The fidelity gate `Plan`: each root module is planned in the sandbox, and its plan is checked against the rules.
package struct PlanGate: GateComponent {
    package static let summary =
        "no plan destroys data, breaks the zone, or changes DNS outside the throwaway zone"

    package let roots: [TofuRoot]
    let rules: PlanRules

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

    package func check(_ run: CheckRun, of profile: ManifestProfile, in testbed: Testbed) async throws {
        try await check(roots, in: run, of: profile, on: testbed)
    }

    /// Plans and judges some of its roots.
    package func check(
        _ chosen: [TofuRoot], in run: CheckRun, of profile: ManifestProfile, on testbed: Testbed
    )
        async throws
    {
        var rules = rules
        rules.mayDiffer = run.mayDiffer
        let testbed = try await profile.addingToolsForPlans(to: testbed, say: run.say)
        var reviews: [PlanReview] = []
        for root in chosen {
            do {
                let plan = try await root.plan(in: testbed)
                reviews.append(try await record(plan, of: root, by: rules, in: run))
            } catch let failure as TofuRoot.NoPlan {
                await run.record("\(root.path): tofu makes a plan", holds: false, seen: failure.reason)
            }
        }
        guard reviews.count == roots.count, !rules.protected.isEmpty else { return }
        // A misspelt pattern would protect nothing, unnoticed.
        let patterns = rules.protected.map(\.text)
        let unmatched = patterns.filter { pattern in reviews.allSatisfy { $0.unmatched.contains(pattern) } }
        await run.record(
            "each protected pattern matches a resource", holds: unmatched.isEmpty,
            seen: unmatched.isEmpty
                ? patterns.joined(separator: ", ")
                : "no root has \(unmatched.joined(separator: ", ")), in its code or its state")
    }

    private func record(_ plan: TofuPlan, of root: TofuRoot, by rules: PlanRules, in run: CheckRun)
        async throws -> PlanReview
    {
        let existing = plan.changes.count { $0.before != nil }
        guard existing > 0 else {
            throw DrillError(
                "\(root.state) has no resource, so no deletion could show in the plan of \(root.path)",
                next: "name the state that this root has in the sandbox")
        }
        let review = rules.review(plan)
        await run.record(
            "\(root.path): tofu makes a plan", holds: true,
            seen: "\(review.summary); \(existing) in \(root.state)")
        for check in review.checks {
            await run.record("\(root.path): \(check.name)", holds: check.holds, seen: check.seen)
        }
        await run.amend(review.describe)
        for change in review.changes where root.isPlannedOnly && review.passes && change.action == .create {
            await run.note("Until \(root.state) has \(change.address), no plan can show its deletion.")
        }
        return review
    }
}

extension ManifestProfile {
    /// Gives `plan.sh` the tools with `for: Plan`, and downloads them if an earlier attempt has failed.
    fileprivate func addingToolsForPlans(to testbed: Testbed, say: @escaping @Sendable (String) -> Void)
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

    /// The rules of its gate `Plan`; nil if it has none.
    package var planRules: PlanRules? {
        (gateComponents["Plan"] as? PlanGate)?.rules
    }
}
