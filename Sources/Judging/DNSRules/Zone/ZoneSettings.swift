/// The resources of a zone that are not records, but may change what its name servers answer or where mail goes.
struct ZoneSettings {
    private let changes: [ResourceChange]

    init(of plan: TofuPlan, in zone: ThrowawayZone) {
        changes = plan.changes.filter { change in
            let key: ResourceChange.Key = change.type == "cloudflare_zone" ? .id : .zoneID
            return !change.isRecord && (change.before ?? change.after)?[key] == zone.id
        }
    }

    /// Whether every CNAME is flattened; Cloudflare keeps that setting when its resource is deleted.
    func flattensAll(_ moment: Zone.Moment) -> Bool {
        changes.contains { (moment == .before ? $0.before : $0.after ?? $0.before)?.flattensAll == true }
    }

    /// The changes that can stop mail without any change of a record in the plan.
    var risks: [DNSFinding] {
        changes.filter { !$0.action.leavesAlone && $0.action != .forget }.flatMap { change in
            [change.riskOfFlattening, change.otherRisk].compactMap(\.self).map { reason in
                DNSFinding(kind: .risk, subject: "setting \(change.address.text)", reason: reason)
            }
        }
    }
}

extension ResourceChange {
    fileprivate var riskOfFlattening: String? {
        guard let after, before?.flattensAll != true else { return nil }
        let effect = "so mail servers get no key or policy through one"
        if after.flattensAll { return "it flattens all CNAMEs, \(effect)" }
        let isUnknown =
            after.isUnknown(.flattenAllCNAMEs)
            || (after[.settingID] == "cname_flattening" && after.isUnknown(.value))
        return isUnknown ? "it may flatten all CNAMEs, \(effect)" : nil
    }

    fileprivate var otherRisk: String? {
        switch type {
        case "cloudflare_zone":
            guard let before, let after, before[.type] ?? "full" != after[.type] ?? "full" else { return nil }
            return "the zone gets another type, so other name servers may have to answer for it"
        case "cloudflare_zone_dns_settings":
            guard let after, Self.nameServers(after) != Self.nameServers(before) else { return nil }
            return "the zone gets other name servers, which its registrar must name"
        case "cloudflare_zone_dnssec":
            let endsSigning = action.removes || after?[.status] == "disabled"
            guard endsSigning, before?[.status] != "disabled" else { return nil }
            return "it ends DNSSEC, so resolvers reject the domain while its registrar has the DS record"
        // A new routing rule only adds an email address, and so removes nothing.
        case "cloudflare_email_routing_rule" where action == .create:
            return nil
        default:
            let isAboutDNSOrMail = type.split(separator: "_").contains {
                $0.hasPrefix("dns") || $0 == "email"
            }
            return isAboutDNSOrMail
                ? "it can change records or the way of mail, and the plan does not show how" : nil
        }
    }

    /// The settings that choose a zone's name servers, with their defaults.
    private static func nameServers(_ settings: Attributes?) -> [String] {
        [
            settings?[.type] ?? "cloudflare.standard", settings?[.nameServerSet] ?? "1",
            String(settings?.isOn(.foundationDNS) == true), String(settings?[.zoneMode] == "cdn_only"),
        ]
    }
}

extension ResourceChange.Attributes {
    /// Three resources have this setting: `zone_dns_settings`, `zone_setting` and `zone_settings_override`.
    fileprivate var flattensAll: Bool {
        let mode = self[.settingID] == "cname_flattening" ? self[.value] : self[.cnameFlattening]
        return isOn(.flattenAllCNAMEs) || mode == "flatten_all"
    }
}
