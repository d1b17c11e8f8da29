import Foundation

/// The one zone at Cloudflare in which a plan may change anything.
package struct ThrowawayZone: Sendable {
    let id: String
    /// Its domain, by which a zone that is yet to be created is recognized.
    let name: String?

    /// Names a zone by its `zone_id`, and optionally by its domain.
    package init(id: String, name: String?) {
        self.id = id
        self.name = name.map(canonical)
    }
}

/// What a record does for mail.
package enum MailRole: String, Sendable, Encodable {
    case mx = "MX"
    case spf = "SPF"
    case dkim = "DKIM"
    case dmarc = "DMARC"

    /// The role of a record; nil if it has none, or none that is known before apply.
    fileprivate init?(of record: ResourceChange.Attributes) {
        let type = record[.type]?.uppercased()
        let labels = canonical(record[.name] ?? "").split(separator: ".")
        // Providers before version 4 have `value`, later ones `content`, where a text may be in quotes.
        let texts = [record[.content], record[.value]].compactMap {
            $0?.lowercased().drop { $0 == "\"" || $0.isWhitespace }
        }
        if type == "MX" {
            self = .mx
        } else if labels.contains("_domainkey") {
            self = .dkim
        } else if labels.contains("_dmarc") {
            self = .dmarc
        } else if type == "SPF" || (type == "TXT" && texts.contains { $0.hasPrefix("v=spf1") }) {
            self = .spf
        } else {
            return nil
        }
    }
}

/// The change of a DNS record, of a zone, or of anything else in a zone.
struct DNSChange {
    private enum Kind {
        case record, zone, inZone
        /// DNS of which the plan does not tell whether it is in a zone at Cloudflare.
        case elsewhere
    }

    private let change: ResourceChange
    private let kind: Kind
    private let zone: ThrowawayZone?

    private static let wordsOfDNS: Set<Substring> = [
        "route53", "record", "records", "recordset", "rrset", "nameservers", "registrar",
    ]

    /// Nil if the change has nothing to do with DNS.
    init?(_ change: ResourceChange, zone: ThrowawayZone?) {
        guard !change.action.leavesAlone else { return nil }
        let words = change.type.split(separator: "_")
        let hasZone = [change.before, change.after].contains {
            $0?[.zoneID]?.isEmpty == false || $0?.isUnknown(.zoneID) == true
        }
        switch change.type {
        case "cloudflare_record", "cloudflare_dns_record": kind = .record
        case "cloudflare_zone": kind = .zone
        case _ where words.first == "cloudflare" && hasZone: kind = .inZone
        case _ where Self.isDNS(words):
            kind = .elsewhere
        default: return nil
        }
        self.change = change
        self.zone = zone
    }

    /// Whether the words of a resource's type mean DNS: `hetznerdns_zone` and `digitalocean_domain` do.
    private static func isDNS(_ words: [Substring]) -> Bool {
        // A domain of libvirt is a virtual machine.
        let isDomain = ["domain", "zone"].contains(words.dropFirst().first) && words.first != "libvirt"
        return isDomain || words.contains { $0.contains("dns") || wordsOfDNS.contains($0) }
    }

    /// The record as it is, or else as it will be; nil for other resources.
    var record: PlanReview.Record? {
        guard kind == .record, let attributes = change.before ?? change.after else { return nil }
        return PlanReview.Record(
            name: attributes.shown(.name), type: attributes.shown(.type),
            mail: MailRole(of: attributes) ?? change.after.flatMap(MailRole.init(of:)))
    }

    /// Why it is not confined to the throwaway zone; nil if it is, both before and after.
    var zoneRefusal: String? {
        guard let zone else { return "it changes DNS, and no throwaway zone is named" }
        guard kind != .elsewhere else { return "it changes DNS that is in no zone at Cloudflare" }
        for side in [change.before, change.after].compactMap(\.self) {
            let id = side[kind == .zone ? .id : .zoneID]
            let name = kind == .zone ? (side[.zone] ?? side[.name]).map(canonical) : nil
            guard id != nil || name != nil else { return "its zone is unknown until apply" }
            guard id.map({ $0 == zone.id }) ?? (name == zone.name) else {
                return "it is outside the throwaway zone"
            }
        }
        return nil
    }

    /// How it takes a mail record away; nil if it does not.
    var mailRefusal: String? {
        if kind == .zone, change.action.removes { return "the zone's mail records are deleted with it" }
        guard kind == .record, let before = change.before, let role = MailRole(of: before) else { return nil }
        guard !change.action.removes, let after = change.after else { return "mail depends on it" }
        // Provider 5 changes in place what older ones replace.
        guard MailRole(of: after) == role else {
            return "the plan does not show that it remains the \(role.rawValue) record"
        }
        return fullName(of: after) == fullName(of: before) ? nil : "its old name would lose this record"
    }

    /// A state may have the full name where the code has `@` or a name within the zone.
    private func fullName(of record: ResourceChange.Attributes) -> String? {
        guard let name = record[.name].map(canonical) else { return nil }
        guard let domain = zone?.name, name != domain, !name.hasSuffix(".\(domain)") else { return name }
        return name == "@" ? domain : "\(name).\(domain)"
    }
}

/// A domain name in lower case, without a dot at its end.
private func canonical(_ name: String) -> String {
    (name.hasSuffix(".") ? String(name.dropLast()) : name).lowercased()
}
