import Basics
import Findings
package import StrictYAML

/// What a plan may not do.
package struct PlanRules: Sendable {
    /// The resources that must not be deleted or replaced.
    package var protected: [ResourcePattern] = []
    /// The only zone that the plan may change; without one, every DNS change is refused.
    package var throwawayZone: ThrowawayZone?
    /// The changes that are meant, such as `dns: MX example.org` or `plan: vault_mount.old`.
    package var mayDiffer: [String] = []
    /// Whether a lab applies the root, and so shows what a deleted setting or permission breaks.
    package var isApplied = false

    /// Rules that protect nothing and allow no DNS change.
    package init() {}

    /// `strict` is still accepted, but the rules are always strict.
    package static let keys = ["protected", "throwawayZone", "strict"]

    package init(_ keys: YAMLMapping) throws {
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

    /// Judges every change of a plan, and the zone that it leaves.
    package func review(_ plan: TofuPlan) -> PlanReview {
        let zone = throwawayZone.map { ZoneChange(of: plan, in: $0) }
        let changes = plan.changes.filter { $0.action != .keep }.map { review($0, within: zone) }
        let findings = ((zone?.findings ?? []) + plan.changes.compactMap(Self.removedTunnel)).map(judged)
        let declared =
            changes.filter(\.isDeclared).compactMap(\.entry)
            + findings.filter { $0.result == .declared }.map(\.entry)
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
            switch Fate(of: finding, among: Declarations(patterns: mayDiffer)) {
            case .harm, .unchecked: .refused
            case .declared: .declared
            case .inBase, .harmless: .warning
            }
        return judged
    }

    /// Reports a deleted or replaced tunnel, or its configuration or routes.
    private static func removedTunnel(in change: ResourceChange) -> DNSFinding? {
        guard change.isTunnel, [.delete, .replace].contains(change.action) else { return nil }
        return DNSFinding(
            kind: .risk, subject: "tunnel \(change.address.text)",
            reason: "it is \(change.action == .delete ? "deleted" : "replaced"), and sites may depend on it")
    }

    private func review(_ change: ResourceChange, within zone: ZoneChange?) -> PlanReview.ReviewedResource {
        let dns = DNSChange(change, zone: throwawayZone, within: zone)
        let protection = protectionRefusal(of: change)
        var reasons: [(PlanReview.Rule, String?)] = [(.protected, protection), (.zone, dns?.zoneRefusal)]
        var entry: String?
        var isDeclared = false
        if let loss = dns?.mailRefusal {
            entry = dns?.entry
            isDeclared = entry.map(declarations)?.isEmpty == false
            if !isDeclared { reasons.append((.mail, loss)) }
        } else if dns == nil, protection == nil, !change.isTunnel, let risk = risk(of: change) {
            let own = "plan: \(change.address.text)"
            entry = own
            // A pattern does not count, since it would also allow the next deletion, which nobody has seen.
            isDeclared = mayDiffer.contains(own)
            if !isDeclared { reasons.append((.data, risk)) }
        }
        return PlanReview.ReviewedResource(
            action: change.action, address: change.address.text, record: dns?.record,
            refusals: reasons.compactMap { rule, reason in reason.map { .init(rule: rule, reason: $0) } },
            entry: entry, isDeclared: isDeclared)
    }

    /// Why a change needs an entry; nil if it needs none.
    private func risk(of change: ResourceChange) -> String? {
        guard change.destroys else { return nil }
        if change.mayHoldData { return "it may hold data that no apply brings back" }
        return isApplied ? nil : "a plan does not show what depends on it"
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

extension ResourceChange {
    /// The types of a tunnel, its configuration and its routes differ between the provider's versions.
    fileprivate var isTunnel: Bool { type.hasPrefix("cloudflare_") && type.contains("_tunnel") }
}
