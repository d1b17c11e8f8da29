import Foundation
import Testing

@testable import DNSRules

/// Resources of a zone that can stop mail, although no record changes.
struct ZoneSettingsTests {
    /// A type without `cloudflare_`, and its attributes as JSON; nil where the resource does not exist.
    private typealias Example = (type: String, before: String?, after: String?)

    private func plan(_ example: Example, unknown: [String: Bool] = [:]) throws -> ZonePlan {
        func attributes(_ text: String) throws -> Any {
            let zone = #"{"id": "ours", "zone_id": "ours""# + (text.isEmpty ? "}" : ", \(text)}")
            return try JSONSerialization.jsonObject(with: Data(zone.utf8))
        }
        let action = example.before == nil ? "create" : example.after == nil ? "delete" : "update"
        var change: [String: Any] = ["actions": [action], "after_unknown": unknown]
        change["before"] = try example.before.map(attributes)
        change["after"] = try example.after.map(attributes)
        let type = "cloudflare_\(example.type)"
        var plan = ZonePlan()
        plan.others = [["address": "\(type).a", "type": type, "change": change]]
        return plan
    }

    private static let flattening: [Example] = [
        ("zone_dns_settings", #""flatten_all_cnames": false"#, #""flatten_all_cnames": true"#),
        ("zone_setting", nil, #""setting_id": "cname_flattening", "value": "flatten_all""#),
        ("zone_settings_override", "", #""settings": [{"cname_flattening": "flatten_all"}]"#),
    ]

    @Test(arguments: flattening) private func flatteningAllAliasesHidesADKIMKey(example: Example) throws {
        var plan = try plan(example)
        plan.rules.mayDiffer = ["dns: *"]
        let refused = try plan.review([:]).findings.filter { $0.result == .refused }
        #expect(refused.map(\.subject) == ["DKIM s1._domainkey.ours.test"])
    }

    private static let risks: [Example] = [
        ("zone_dnssec", #""status": "active""#, nil),
        ("zone_dnssec", #""status": "active""#, #""status": "disabled""#),
        ("zone_dns_settings", "", #""nameservers": {"type": "custom.account"}"#),
        ("zone_dns_settings", #""nameservers": {"ns_set": 2}"#, #""nameservers": {"ns_set": 3}"#),
        ("zone_dns_settings", nil, #""foundation_dns": true"#),
        ("zone", #""type": "full""#, #""type": "partial""#),
        ("email_routing_dns", nil, ""), ("email_routing_settings", "", nil), ("email_routing_rule", "", nil),
        ("email_routing_catch_all", #""enabled": true"#, #""enabled": false"#),
        ("dns_zone_transfers_incoming", nil, ""),
    ]

    @Test(arguments: risks + flattening) private func aRiskIsRefusedUntilItIsDeclared(example: Example) throws
    {
        var plan = try plan(example)
        plan.before["dkim"] = nil
        let entry = "dns: setting cloudflare_\(example.type).a"
        #expect(try plan.review([:]).declaration == "--may-differ '\(entry)'")
        plan.rules.mayDiffer = [entry]
        #expect(try plan.review([:]).passes)
    }

    private static let harmless: [Example] = [
        ("zone_dnssec", nil, #""status": "active""#), ("zone_dnssec", #""status": "disabled""#, nil),
        ("zone_dns_settings", #""ns_ttl": 86400"#, #""ns_ttl": 3600"#),
        (
            "zone_dns_settings", nil,
            #""flatten_all_cnames": false, "nameservers": {"type": "cloudflare.standard"}"#
        ),
        ("zone_dns_settings", #""flatten_all_cnames": true"#, #""flatten_all_cnames": false"#),
        ("zone_setting", nil, #""setting_id": "email_obfuscation", "value": "on""#),
        ("zone", #""type": "full", "paused": false"#, #""type": "full", "paused": true"#),
        ("email_routing_rule", nil, ""), ("page_rule", "", nil),
    ]

    @Test(arguments: harmless) private func aHarmlessSettingPassesWithoutAWord(example: Example) throws {
        let review = try plan(example).review([:])
        #expect(review.passes && review.findings == [])
    }

    @Test func flatteningThatIsUnknownUntilApplyIsARisk() throws {
        let review = try plan(("zone_dns_settings", "", ""), unknown: ["flatten_all_cnames": true]).review([:]
        )
        #expect(review.findings.map(\.kind) == [.risk])
    }
}
