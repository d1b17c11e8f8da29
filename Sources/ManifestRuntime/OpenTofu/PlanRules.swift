import StrictYAML

/// What a plan may not do.
package struct PlanRules: Sendable {
    /// The resources that must not be deleted or replaced.
    package var protected: [ResourcePattern] = []
    /// Without one, every DNS change is refused.
    package var throwawayZone: ThrowawayZone?

    /// Rules that protect nothing and allow no DNS change.
    package init() {}

    static let keys = ["protected", "throwawayZone"]

    init(_ keys: YAMLMapping) throws {
        protected = try (keys["protected"]?.oneOrMany() ?? []).map { node in
            let text = try node.string()
            guard let pattern = ResourcePattern(text) else {
                throw node.error("expected \(ResourcePattern.expected), found `\(text)`")
            }
            return pattern
        }
        throwawayZone = try keys["throwawayZone"].map { node in
            let zone = try node.mapping(keys: ["id", "name"])
            return try ThrowawayZone(id: zone.require("id").string(), name: zone["name"]?.string())
        }
    }

    /// Judges every change of a plan.
    package func review(_ plan: TofuPlan) -> PlanReview {
        PlanReview(
            changes: plan.changes.filter { $0.action != .keep }.map(review),
            unmatched: protected.filter { pattern in
                !plan.changes.contains { pattern.matches($0.address) || pattern.matches($0.previousAddress) }
            }.map(\.text))
    }

    private func review(_ change: ResourceChange) -> PlanReview.Change {
        let dns = DNSChange(change, zone: throwawayZone)
        let reasons: [(PlanReview.Rule, String?)] = [
            (.protected, protectionRefusal(of: change)), (.zone, dns?.zoneRefusal), (.mail, dns?.mailRefusal),
        ]
        return PlanReview.Change(
            action: change.action, address: change.address.text, record: dns?.record,
            refusals: reasons.compactMap { rule, reason in reason.map { .init(rule: rule, reason: $0) } })
    }

    private func protectionRefusal(of change: ResourceChange) -> String? {
        let now = protected.first { $0.matches(change.previousAddress) }
        let afterwards = protected.first { $0.matches(change.address) }
        if change.action.removes { return (now ?? afterwards).map { "`\($0.text)` protects it" } }
        // The next plan could delete it unhindered.
        guard let now, afterwards == nil else { return nil }
        return "it is moved to an address that `\(now.text)` does not protect"
    }
}
