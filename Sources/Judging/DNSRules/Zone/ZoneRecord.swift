import Foundation

/// One DNS record before or after a plan, in the same form for every version of Cloudflare's provider.
struct ZoneRecord: Sendable {
    /// The address of its resource.
    let address: String
    /// Its full name, if the zone's domain is known.
    let name: String
    let type: String
    /// An address, a host's name, or a text without its quotes; nil if it is unknown until apply.
    let value: String?
    let priority: Int?
    let isSPF: Bool
    let isProxied: Bool
    /// Whether Cloudflare answers with addresses, although this is a CNAME.
    let isFlattened: Bool
    let hasSensitiveName: Bool
    /// Whether its value must not be shown.
    let isSensitive: Bool

    /// The types whose values the rules read.
    static let judgedTypes = ["A", "AAAA", "CNAME", "MX", "SRV", "TXT"]

    /// Nil if the record does not exist then, or if its name or type is unknown until apply.
    init?(_ change: ResourceChange, _ moment: Zone.Moment, domain: String?, flattensAll: Bool = false) {
        guard let attributes = change.attributes(moment), let written = attributes[.name],
            let type = attributes[.type]?.uppercased()
        else { return nil }
        address = change.address.text
        name = written.fullName(in: domain)
        self.type = type
        let content = attributes[.target] ?? change.content(moment)
        value = type == "TXT" ? content.map(Self.joined) : content == "@" ? domain ?? "@" : content?.asDomain
        isSPF = (type == "TXT" ? value : nil).map(SPFRecord.isMeant) == true
        priority = attributes[.priority].flatMap { Int($0) }
        isProxied = attributes.isOn(.proxied)
        isFlattened = flattensAll || isProxied || attributes.isOn(.flattenCNAME) || name == domain ?? "@"
        hasSensitiveName = change.isSensitive(.name)
        isSensitive = [.name, .type, .content, .value, .target, .priority].contains(where: change.isSensitive)
    }

    var isAddress: Bool { type == "A" || type == "AAAA" }
    var isAlias: Bool { type == "CNAME" }
    var isAtDMARC: Bool { name.split(separator: ".").first == "_dmarc" }

    /// Whether its name is that of a DKIM key; `_domainkey` and `_adsp._domainkey` have older policies.
    var isAtSelector: Bool { !name.hasPrefix("_") && name.split(separator: ".").contains("_domainkey") }

    /// Its value as a report may show it.
    var shown: String {
        guard !isSensitive else { return "(sensitive)" }
        guard let value else { return "(unknown)" }
        if type == "TXT" { return "\"\(value)\"" }
        let rank = type == "MX" ? priority.map(String.init) : nil
        let parts = [type, rank, value.isEmpty ? "." : value, isProxied ? "(proxied)" : nil]
        return parts.compactMap(\.self).joined(separator: " ")
    }

    /// The fields by which duplicate records are recognised; nil if the value is unknown.
    var identity: [String]? { value.map { [name, type, $0, priority.map(String.init) ?? ""] } }

    /// A text as its reader gets it: quoted parts are joined without spaces (RFC 1035, 5.1).
    ///
    /// Quotes that do not pair up stay in the text, and so make a mail record invalid.
    static func joined(_ content: String) -> String {
        guard content.contains("\"") || content.allSatisfy(\.isWhitespace) else { return content }
        let part = /"((?:[^"\\]|\\.)*)"/
        guard content.replacing(part, with: "").allSatisfy(\.isWhitespace) else { return content }
        return content.matches(of: part).map(\.1).joined().replacing(/\\([0-9]{3}|.)/) { escape in
            guard escape.1.count == 3, let byte = UInt8(escape.1) else { return String(escape.1) }
            return String(UnicodeScalar(byte))
        }
    }
}

extension ResourceChange {
    var isRecord: Bool { type == "cloudflare_record" || type == "cloudflare_dns_record" }

    /// The attributes before or after the plan; a forgotten record stays in its zone, so it keeps its old ones.
    func attributes(_ moment: Zone.Moment) -> Attributes? {
        moment == .before || action == .forget ? before : after
    }

    /// The record's content; provider version 4 has both `content` and `value`, and the unused one keeps its old text.
    func content(_ moment: Zone.Moment) -> String? {
        let keys: [Key] = [.content, .value]
        guard let now = attributes(moment) else { return nil }
        let set = keys.filter { now[$0]?.isEmpty == false }
        if let edited = set.first(where: { now[$0] != before?[$0] }) { return now[edited] }
        let becomesUnknown = keys.contains { now.isUnknown($0) && before?[$0]?.isEmpty == false }
        return becomesUnknown && action == .update ? nil : set.first.flatMap { now[$0] }
    }

    /// Whether a value is sensitive before or after the change, since the other side would often reveal it.
    func isSensitive(_ key: Key) -> Bool {
        before?.isSensitive(key) == true || after?.isSensitive(key) == true
    }
}
