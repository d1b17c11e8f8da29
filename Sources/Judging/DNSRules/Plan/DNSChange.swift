import Foundation

/// The one zone at Cloudflare in which a plan may change anything.
package struct ThrowawayZone: Sendable {
    let id: String
    /// The zone's domain, which identifies a zone that the plan has yet to create.
    let name: String?

    /// Names a zone by its `zone_id`, and optionally by its domain.
    package init(id: String, name: String?) {
        self.id = id
        self.name = name?.asDomain
    }
}

/// What a record does for mail.
package enum MailRole: String, Sendable, Encodable {
    case mx = "MX"
    case spf = "SPF"
    case dkim = "DKIM"
    case dmarc = "DMARC"
    /// The address record of a server that an MX record names.
    case address

    fileprivate var topic: ZoneIssue.Topic { ZoneIssue.Topic(rawValue: rawValue) ?? .name }

    /// The role of a record; nil if it has none, or none that is known before apply.
    fileprivate init?(of change: ResourceChange, _ moment: Zone.Moment, isMailServer: Bool) {
        guard let record = change.attributes(moment) else { return nil }
        let type = record[.type]?.uppercased()
        let labels = (record[.name] ?? "").asDomain.split(separator: ".")
        var text: String { ZoneRecord.joined(change.content(moment) ?? "") }
        if type == "MX" {
            self = .mx
        } else if labels.contains("_domainkey") {
            self = .dkim
        } else if labels.contains("_dmarc") {
            self = .dmarc
        } else if type == "SPF" || (type == "TXT" && SPFRecord.isMeant(by: text)) {
            self = .spf
        } else if isMailServer, ["A", "AAAA", "CNAME"].contains(type) {
            self = .address
        } else {
            return nil
        }
    }
}

/// The change of a DNS record, of a zone, or of anything else in a zone.
struct DNSChange {
    private enum Kind {
        case record, zone, inZone
        /// A DNS resource that the plan does not show to be in a zone at Cloudflare.
        case elsewhere
    }

    private let change: ResourceChange
    private let kind: Kind
    private let zone: ThrowawayZone?
    private let zoneChange: ZoneChange?

    private static let wordsOfDNS: Set<Substring> = [
        "route53", "record", "records", "recordset", "rrset", "nameservers", "registrar",
    ]

    /// Nil if the change has nothing to do with DNS.
    init?(_ change: ResourceChange, zone: ThrowawayZone?, within zoneChange: ZoneChange?) {
        guard !change.action.leavesAlone else { return nil }
        let words = change.type.split(separator: "_")
        let hasZone = [change.before, change.after].contains {
            $0?[.zoneID]?.isEmpty == false || $0?.isUnknown(.zoneID) == true
        }
        switch change.type {
        case _ where change.isRecord: kind = .record
        case "cloudflare_zone": kind = .zone
        case _ where words.first == "cloudflare" && hasZone: kind = .inZone
        case _ where Self.isDNS(words):
            kind = .elsewhere
        default: return nil
        }
        self.change = change
        self.zone = zone
        self.zoneChange = zoneChange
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
            mail: role(.before) ?? role(.after))
    }

    /// Why the change is not confined to the throwaway zone; nil if it is, both before and after.
    var zoneRefusal: String? {
        guard let zone else { return "it changes DNS, and no throwaway zone is named" }
        guard kind != .elsewhere else { return "it changes DNS that is in no zone at Cloudflare" }
        for side in [change.before, change.after].compactMap(\.self) {
            let id = side[kind == .zone ? .id : .zoneID]
            let name = kind == .zone ? (side[.zone] ?? side[.name])?.asDomain : nil
            guard id != nil || name != nil else { return "its zone is unknown until apply" }
            guard id.map({ $0 == zone.id }) ?? (name == zone.name) else {
                return "it is outside the throwaway zone"
            }
        }
        return nil
    }

    /// Why the change is refused for removing a mail record; nil if it removes none, or if that is a repair.
    var mailRefusal: String? {
        if kind == .zone, change.action.removes { return "the zone's mail records are deleted with it" }
        guard kind == .record, let old = role(.before) else { return nil }
        if let name = name(.before), zoneChange?.isRepair(removing: old.topic, at: name) == true {
            return nil
        }
        guard !change.action.removes else { return "mail depends on it" }
        // Version 5 of Cloudflare's provider updates a record in place where older versions replace it.
        guard role(.after) == old else {
            return "the plan does not show that it remains the \(old.rawValue) record"
        }
        return name(.after) == name(.before) ? nil : "its old name would lose this record"
    }

    /// The entry of `--may-differ` that allows taking this mail record away.
    var entry: String? {
        guard kind == .record, zoneRefusal == nil, let zoneChange, let role = role(.before),
            let name = name(.before)
        else { return nil }
        return DNSFinding.entry(for: zoneChange.subject(role.topic, at: name))
    }

    private func role(_ moment: Zone.Moment) -> MailRole? {
        MailRole(of: change, moment, isMailServer: zoneChange?.isMailServer(change) == true)
    }

    private func name(_ moment: Zone.Moment) -> String? {
        change.attributes(moment)?[.name]?.fullName(in: zoneChange?.before.domain)
    }
}
