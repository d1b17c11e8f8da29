import Foundation

@testable import DNSRules

/// Writes the plan between two zones.
///
/// Each record is a line such as `@ MX 10 mx.example.net`, under its resource's name.
/// A line may end with `proxied` or `sensitive`. The value `?` is unknown until apply.
struct ZonePlan {
    static let working = [
        "mx": "@ MX 10 mx.example.net", "mx2": "@ MX 20 mail.ours.test", "mail": "mail A 192.0.2.1",
        "spf": "@ TXT v=spf1 include:example.net ip4:198.51.100.0/24 -all",
        "dkim": "s1._domainkey CNAME dkim.example.net", "key": "s2._domainkey TXT v=DKIM1; p=\(Keys.long)",
        "dmarc": "_dmarc TXT v=DMARC1; p=quarantine", "apex": "@ CNAME tunnel.example.net proxied",
        "www": "www CNAME tunnel.example.net proxied", "erp": "erp CNAME www.ours.test",
    ]

    var before = working
    var provider = 5
    /// Further items of `resource_changes`.
    var others: [[String: Any]] = []
    var rules = PlanRules()

    init() {
        rules.throwawayZone = ThrowawayZone(id: "ours", name: "ours.test")
    }

    /// An empty line deletes its record.
    func review(_ edits: [String: String]) throws -> PlanReview {
        rules.review(try TofuPlan(json: json(edits), name: "plan"))
    }

    func json(_ edits: [String: String]) throws -> Data {
        let type = provider == 5 ? "cloudflare_dns_record" : "cloudflare_record"
        let entries = before.merging(edits) { $1 }.sorted(by: <).map { name, line -> [String: Any] in
            let old = before[name]
            let action = old == nil ? "create" : line.isEmpty ? "delete" : old == line ? "no-op" : "update"
            var change: [String: Any] = ["actions": [action]]
            change["before"] = old.map(attributes)
            change["after"] = line.isEmpty ? nil : attributes(line)
            change["after_unknown"] = ["content": line.hasSuffix(" ?"), "value": provider == 4 && old == nil]
            change["before_sensitive"] = ["content": old?.hasSuffix(" sensitive") == true]
            return ["address": "\(type).\(name)", "type": type, "change": change]
        }
        return try JSONSerialization.data(
            withJSONObject: ["format_version": "1.2", "resource_changes": entries + others],
            options: .sortedKeys)
    }

    private func attributes(_ line: String) -> [String: Any] {
        var words = line.split(separator: " ").map(String.init).filter {
            !["proxied", "sensitive"].contains($0)
        }
        let name = words.removeFirst()
        let type = words.removeFirst()
        let full = name == "@" ? "ours.test" : "\(name).ours.test"
        var record: [String: Any] = ["zone_id": "ours", "type": type, "proxied": line.hasSuffix(" proxied")]
        record["name"] = provider == 5 ? full : name
        if provider == 4 { record["hostname"] = full }
        if type == "MX" { record["priority"] = Int(words.removeFirst()) }
        let content = words.joined(separator: " ")
        if type == "SRV" {
            let data = ["target": content]
            record["data"] = provider == 5 ? data as Any : [data]
        } else if type == "TXT", provider == 5, !content.contains("\"") {
            record["content"] = content.matches(of: /.{1,255}/).map { "\"\($0.output)\"" }.joined(
                separator: " ")
        } else {
            record["content"] = content
        }
        return record
    }
}

/// Public RSA keys from `openssl genrsa`.
enum Keys {
    static let long = """
        MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEA5ulcFr0qYfqjdP/D0iL0EbRHLH6wrgTDMZzDXoDPnnM55B4hZr6UIBr8\
        EqF4STCnwacC2UoddXB4dxfWVF9JQnEhrj6OEw2tvEPuNGIe5FY/zC/Z+oezbiO9DZibusd+9HtcGI0sYYSGCB7NYwg3d81oZEWQ\
        P82glZnXY3elAcZMh4F1Ul6pGlLsnlctNJheH7NKURQhzCDOUELwnetObu9uWHPBxIwOPfOsqYUgujBt0bGCV2KYwVt5TYqVfX/Y\
        p20/33ANGx5yv0i3awh+u8lcarzBiQ9DAHJM2zwvjDZLCU9yhXooJ1TvydJyBfCdDOJq46kxbqYvvuDJuoT9fwIDAQAB
        """
    static let short = """
        MIGfMA0GCSqGSIb3DQEBAQUAA4GNADCBiQKBgQDVHJQfNs+8VjyofOg+pvwQRKqpF7olIdFF7haBr5OjKoogavGiQEMHGO1B8zCU\
        roemqKf+fPGsn1yQBGkgpdkSAl+RGHVTEPK+7sMu1G2mp/INbmBAa2nn0J988sa9PkyRNPqCOMyh/K26COSTuIGub7rl4Zd9OBTR\
        2TiB1IiVbwIDAQAB
        """
    static let bare = """
        MIGJAoGBAMRSWZ4gbBP06HlkkG/+QxyAOBeVJo1oHNCh5jtG9BTvuA1XlZqnyfMJvNEJ6Cq8CMr/76vgR7GGAriXXXfcicxZs/+k\
        pcnB/8ujXwLW4r2XMrMI96gU5TExQ1q10nX+PDEnr2VXP5sY77Nd+vzA9xgEhkZY8sKMiXtnpDFnXjEJAgMBAAE=
        """
    static let weak = """
        MFwwDQYJKoZIhvcNAQEBBQADSwAwSAJBAMCYfce1SkRpr6/qvyTQh/D4ZGDU2IiQtN6gX9COgcJwCoTJI7s5nxLG4MXSlYBN85Hd\
        vqilCQ/h/GqC/uJEmDMCAwEAAQ==
        """
}
