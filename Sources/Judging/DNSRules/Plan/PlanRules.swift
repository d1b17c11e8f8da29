import Basics
package import StrictYAML
import Surveys

/// What a plan may not do.
package struct PlanRules: Sendable {
    /// The resources that must not be deleted or replaced.
    package var protected: [ResourcePattern] = []
    /// The only zone that the plan may change; without one, every DNS change is refused.
    package var throwawayZone: ThrowawayZone?
    /// Whether a DNS change that only a person can judge is refused until it is declared.
    package var isStrict = false
    /// The DNS changes that are meant, such as `dns: MX example.org`.
    package var mayDiffer: [String] = []

    /// Rules that protect nothing and allow no DNS change.
    package init() {}

    package static let keys = ["protected", "throwawayZone", "strict"]

    package init(_ keys: YAMLMapping) throws {
        protected = try (keys["protected"]?.oneOrMany() ?? []).map { node in
            let text = try node.string()
            guard let pattern = ResourcePattern(text) else {
                throw node.error("expected \(ResourcePattern.expected), found `\(text)`")
            }
            return pattern
        }
        isStrict = try keys["strict"]?.bool() ?? false
        throwawayZone = try keys["throwawayZone"].map { node in
            let zone = try node.mapping(keys: ["id", "name"])
            return try ThrowawayZone(id: zone.require("id").string(), name: zone["name"]?.string())
        }
    }

    /// Judges every change of a plan, and the zone that it leaves.
    package func review(_ plan: TofuPlan) -> PlanReview {
        let zone = throwawayZone.map { ZoneChange(of: plan, in: $0) }
        let changes = plan.changes.filter { $0.action != .keep }.map { review($0, within: zone) }
        let findings = ((zone?.findings ?? []) + plan.changes.compactMap(Self.removedTunnel)).map(judged)
        let declared = changes.compactMap(\.entry) + findings.filter { $0.result == .declared }.map(\.entry)
        let unmatched = protected.filter { pattern in
            !plan.changes.contains { pattern.matches($0.address) || pattern.matches($0.previousAddress) }
        }
        return PlanReview(
            changes: changes, findings: findings, unmatched: unmatched.map(\.text),
            usedDeclarations: declared.flatMap(declarations).distinct, notes: zone?.notes ?? [],
            changedRecords: zone?.changedRecords ?? [])
    }

    private func declarations(of entry: String) -> [String] {
        Declarations(patterns: mayDiffer).matching(entry)
    }

    private func judged(_ finding: DNSFinding) -> DNSFinding {
        var judged = finding
        judged.result =
            switch finding.kind {
            case .fault: .refused
            case .risk where !declarations(of: finding.entry).isEmpty: .declared
            case .risk where isStrict: .refused
            default: .warning
            }
        return judged
    }

    /// Reports a deleted or replaced tunnel, or its configuration or routes; the types differ between provider versions.
    private static func removedTunnel(in change: ResourceChange) -> DNSFinding? {
        guard change.type.contains(/^cloudflare_(.+_)?tunnel/), [.delete, .replace].contains(change.action)
        else { return nil }
        return DNSFinding(
            kind: .risk, subject: "tunnel \(change.address.text)",
            reason: "it is \(change.action == .delete ? "deleted" : "replaced"), and sites may depend on it")
    }

    private func review(_ change: ResourceChange, within zone: ZoneChange?) -> PlanReview.ReviewedResource {
        let dns = DNSChange(change, zone: throwawayZone, within: zone)
        let loss = dns?.mailRefusal
        let entry = loss == nil ? nil : dns?.entry
        let isDeclared = entry.map(declarations)?.isEmpty == false
        let reasons: [(PlanReview.Rule, String?)] = [
            (.protected, protectionRefusal(of: change)), (.zone, dns?.zoneRefusal),
            (.mail, isDeclared ? nil : loss),
        ]
        return PlanReview.ReviewedResource(
            action: change.action, address: change.address.text, record: dns?.record,
            refusals: reasons.compactMap { rule, reason in reason.map { .init(rule: rule, reason: $0) } },
            entry: entry)
    }

    private func protectionRefusal(of change: ResourceChange) -> String? {
        let now = protected.first { $0.matches(change.previousAddress) }
        let afterwards = protected.first { $0.matches(change.address) }
        if change.action.removes { return (now ?? afterwards).map { "`\($0.text)` protects it" } }
        // A resource must not move to an unprotected address, since the next plan could then delete it.
        guard let now, afterwards == nil else { return nil }
        return "it is moved to an address that `\(now.text)` does not protect"
    }
}
