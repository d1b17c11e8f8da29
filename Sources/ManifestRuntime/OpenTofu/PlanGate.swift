import DrillEngine
import DrillManifest
import LabComponents
import StrictYAML

/// The fidelity gate `Plan`: each root module is planned in the sandbox, and its plan is held against the rules.
struct PlanGate: GateComponent {
    static let summary = "no plan removes what is protected, or changes DNS outside the throwaway zone"

    let roots: [TofuRoot]
    let rules: PlanRules

    private static let keys = PlanRules.keys + ["roots"]

    init(_ node: YAMLNode, _ components: Components) throws {
        let files = components.files
        var keys = try node.mapping(keys: Self.keys + ["from"])
        // In a file of their own, the rules can be reserved for a person's decision.
        if keys["from"] != nil {
            let path = try files.path(node.mapping(keys: ["from"]).require("from"))
            keys = try YAMLNode(contentsOf: "\(files.folder)/\(path)").mapping(keys: Self.keys)
        }
        let list = try keys.require("roots")
        roots = try list.oneOrMany().map { try TofuRoot($0, files: files) }
        guard !roots.isEmpty else { throw list.error("name at least one root module") }
        rules = try PlanRules(keys)
    }

    /// The folders that nothing applies, relative to the profile's files.
    var plannedOnly: [String] { roots.filter { $0.isPlannedOnly && $0.path != "." }.map(\.path) }

    func check(_ run: CheckRun, of profile: ManifestProfile, in testbed: Testbed) async throws {
        var reviews: [PlanReview] = []
        for root in roots {
            do {
                reviews.append(try await record(root.plan(in: testbed), of: root, in: run))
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

    private func record(_ plan: TofuPlan, of root: TofuRoot, in run: CheckRun) async throws -> PlanReview {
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
        for rule in PlanReview.Rule.allCases {
            let breaches = review.breaches(of: rule)
            await run.record(
                "\(root.path): \(rule.demand)", holds: breaches.isEmpty,
                seen: breaches.isEmpty ? "none is" : breaches.joined(separator: "; "))
        }
        for change in review.changes where !change.isRefused {
            if change.record?.mail != nil { await run.note("\(root.path) touches a mail record: \(change).") }
            if root.isPlannedOnly, change.action == .create {
                await run.note(
                    "Until \(root.state) has \(change.address), no plan can show its deletion.")
            }
        }
        return review
    }
}

extension PlanReview.Rule {
    /// The name of its check.
    fileprivate var demand: String {
        switch self {
        case .protected: "no protected resource is deleted or replaced"
        case .zone: "no DNS outside the throwaway zone is changed"
        case .mail: "no mail record is deleted"
        }
    }
}

extension ManifestProfile {
    /// The rules of its gate `Plan`; nil if it has none.
    package var planRules: PlanRules? { (gateComponents["Plan"] as? PlanGate)?.rules }
}
