import Evidence
import Foundation
import Testing

@testable import DNSRules

/// The rules, on plans of one change each, written by hand.
struct PlanRulesTests {
    private func review(
        _ address: String, _ actions: [String], from previous: String? = nil, protecting: [String] = [],
        declaring: [String] = [], isApplied: Bool = false, _ sides: [String: [String: Any]] = [:]
    ) throws -> PlanReview {
        let type = try #require(ResourceAddress(address)?.steps.dropLast().last?.name)
        var change: [String: Any] = sides
        change["actions"] = actions
        var entry: [String: Any] = ["address": address, "mode": "managed", "type": type, "change": change]
        entry["previous_address"] = previous
        let plan: [String: Any] = ["format_version": "1.2", "resource_changes": [entry]]
        var rules = PlanRules()
        rules.protected = try protecting.map { try #require(ResourcePattern($0)) }
        rules.mayDiffer = declaring
        rules.isApplied = isApplied
        rules.throwawayZone = ThrowawayZone(id: "ours", name: "Throwaway.test.")
        return rules.review(try TofuPlan(json: JSONSerialization.data(withJSONObject: plan), name: "plan"))
    }

    private func broken(_ review: PlanReview) -> [PlanReview.Rule] {
        review.changes.flatMap(\.refusals).map(\.rule)
    }

    private func record(
        _ type: String, _ name: String, _ content: String = "192.0.2.1", in zone: String = "ours"
    )
        -> [String: Any]
    {
        ["zone_id": zone, "type": type, "name": name, "content": content, "ttl": 1]
    }

    @Test(arguments: [
        ("postgresql_database", true), ("postgresql_*", true), ("postgresql_database.main", true),
        ("module.app", true), (#"module.app["a.b[0]"]"#, true), (#"module.app["a.*"].module.db"#, true),
        ("module.app[*].module.db.postgresql_database.main[0]", true), ("*", true), ("postgresql", false),
        ("postgresql_database.other", false), ("postgresql_database.main[1]", false), ("module.db", false),
        (#"module.app["a"]"#, false), ("module.ap", false), ("main", false),
    ])
    func aPatternNamesTypesModulesAndKeys(text: String, matches: Bool) throws {
        let address = try #require(
            ResourceAddress(#"module.app["a.b[0]"].module.db.postgresql_database.main[0]"#))
        #expect(try #require(ResourcePattern(text)).matches(address) == matches)
    }

    @Test(arguments: ["", "a.", ".a", "a..b", "a[", #"a["b]"#, "a b", "a,b", "a[0]b"])
    func refusesWhatIsNoPattern(text: String) { #expect(ResourcePattern(text) == nil) }

    @Test(arguments: [
        (["delete"], false), (["delete", "create"], false), (["create", "delete"], false),
        (["forget"], false),
        (["forget", "create"], false), (["update"], true), (["create"], true), (["no-op"], true),
    ])
    func aProtectedResourceMayChangeButNotGo(actions: [String], passes: Bool) throws {
        #expect(try review("vault_mount.kv", actions, protecting: ["vault_mount"]).passes == passes)
        let other = try review("vault_policy.kv", actions, protecting: ["vault_mount"])
        #expect(other.passes == !actions.contains("delete") && other.unmatched == ["vault_mount"])
    }

    @Test(arguments: [
        "postgresql_database", "postgresql_schema", "vault_mount", "vault_kv_secret_v2",
        "google_storage_bucket",
        "cloudflare_r2_bucket", "gitea_repository", "kubernetes_namespace_v1", "tls_private_key",
        "random_password",
        "unheard_of",
    ])
    func whatMayHoldDataGoesOnlyByItsOwnDeclaration(type: String) throws {
        let address = #"module.app["erp"].\#(type).a[0]"#
        for actions in [["delete"], ["delete", "create"], ["create", "delete"]] {
            let refused = try review(address, actions, declaring: ["*", "plan: *", "plan: \(type).a"])
            #expect(broken(refused) == [.data] && refused.usedDeclarations == [])
            #expect(try !review(address, actions, isApplied: true).passes)
            #expect(refused.declaration == "--may-differ 'plan: \(address)'")
            let declared = try review(address, actions, declaring: ["plan: \(address)"])
            #expect(declared.passes && declared.usedDeclarations == ["plan: \(address)"])
        }
        for actions in [["create"], ["update"], ["forget"], ["create", "forget"]] {
            #expect(try review(address, actions).passes)
        }
        #expect(try review(address, ["no-op"], from: "\(type).old").passes)
    }

    @Test(arguments: [
        "vault_policy", "vault_kubernetes_auth_backend_role", "postgresql_grant", "postgresql_function",
        "aws_s3_bucket_policy", "github_repository_webhook", "kubernetes_config_map_v1", "null_resource",
        "terraform_data", "local_file", "random_id",
    ])
    func aSettingNeedsAnEntryUnlessALabAppliesItsDeletion(type: String) throws {
        for actions in [["delete"], ["delete", "create"]] {
            #expect(try review("\(type).a", actions).declaration == "--may-differ 'plan: \(type).a'")
            #expect(try !review("\(type).a", actions).passes)
            #expect(try review("\(type).a", actions, declaring: ["plan: \(type).a"]).passes)
            #expect(try review("\(type).a", actions, isApplied: true).passes)
        }
        #expect(try review("\(type).a", ["update"]).passes)
    }

    @Test func noDeclarationEndsProtection() throws {
        let address = "vault_mount.kv"
        let review = try review(address, ["delete"], protecting: [address], declaring: ["plan: \(address)"])
        #expect(broken(review) == [.protected] && review.declaration == nil)
    }

    @Test func aDeclaredDeletionReachesTheVerdictForApproval() throws {
        var verdict = Verdict(drill: "Plan", case: "Plan")
        try review("vault_mount.kv", ["delete"], declaring: ["plan: vault_mount.kv"]).describe(in: &verdict)
        #expect(verdict.change?.mayDiffer == ["plan: vault_mount.kv"])
        #expect(verdict.change?.effects.map(\.kind) == [.declared])
    }

    @Test func aMoveDoesNotEndProtection() throws {
        let (old, new) = ("vault_mount.old", "module.m.vault_mount.new")
        #expect(try review(new, ["no-op"], from: old, protecting: ["vault_mount"]).passes)
        #expect(try !review(new, ["no-op"], from: old, protecting: [old]).passes)
        #expect(try !review(new, ["delete"], from: old, protecting: [old]).passes)
    }

    @Test(arguments: ["cloudflare_record.a", "cloudflare_dns_record.a", "cloudflare_zone_dnssec.a"])
    func dnsStaysInTheThrowawayZone(address: String) throws {
        let (ours, theirs) = (record("A", "www"), record("A", "www", in: "prod"))
        #expect(try review(address, ["create"], ["after": ours]).passes)
        #expect(try broken(review(address, ["delete"], ["before": ours])) == [])
        #expect(try review(address, ["no-op"], ["before": theirs, "after": theirs]).passes)
        #expect(try broken(review(address, ["create"], ["after": theirs])) == [.zone])
        #expect(try broken(review(address, ["delete"], ["before": theirs])) == [.zone])
        #expect(
            try broken(review(address, ["delete", "create"], ["before": theirs, "after": ours])) == [.zone])
        let unknown = try review(address, ["create"], ["after": [:], "after_unknown": ["zone_id": true]])
        #expect(unknown.changes.flatMap(\.refusals).map(\.reason) == ["its zone is unknown until apply"])
    }

    @Test(arguments: ["zone", "name"])
    func aNewZoneIsKnownByItsDomain(key: String) throws {
        #expect(try review("cloudflare_zone.a", ["create"], ["after": [key: "throwaway.test"]]).passes)
        #expect(try broken(review("cloudflare_zone.a", ["create"], ["after": [key: "a.test"]])) == [.zone])
        #expect(try broken(review("cloudflare_zone.a", ["delete"], ["before": ["id": "ours"]])) == [.mail])
    }

    @Test(arguments: [
        ("ovh_domain_zone_record", false), ("ovh_domain_name_servers", false), ("aws_route53_zone", false),
        ("google_dns_record_set", false), ("cloudflare_account_dns_settings", false),
        ("hetznerdns_zone", false), ("digitalocean_domain", false), ("dnsimple_zone", false),
        ("cloudflare_r2_bucket", true), ("libvirt_domain", true), ("aws_opensearch_domain", true),
    ])
    func otherDNSIsOutsideTheZone(type: String, passes: Bool) throws {
        #expect(try review("\(type).a", ["create"], ["after": ["name": "a"]]).passes == passes)
    }

    @Test(arguments: [
        ("MX", "@", "mx.example.net", MailRole.mx), ("TXT", "@", #""V=spf1 -all""#, .spf),
        ("CNAME", "s1._domainkey.throwaway.test", "x", .dkim), ("TXT", "_DMARC", "v=DMARC1; p=none", .dmarc),
    ])
    func aMailRecordIsNamedAndStays(type: String, name: String, content: String, role: MailRole) throws {
        let (address, mail) = ("cloudflare_dns_record.a", record(type, name, content))
        for review in [
            try review(address, ["create"], ["after": mail]),
            try review(address, ["update"], ["before": mail, "after": mail]),
        ] {
            #expect(review.passes && review.changes.map(\.record?.mail) == [role])
        }
        for actions in [["delete"], ["forget"], ["delete", "create"]] {
            #expect(try broken(review(address, actions, ["before": mail, "after": mail])) == [.mail])
        }
    }

    @Test func anUpdateInPlaceCanTakeAMailRecordAway() throws {
        func update(to after: [String: Any], unknown: [String: Any] = [:]) throws -> [PlanReview.Rule] {
            let before = record("TXT", "throwaway.test", "v=spf1 -all")
            let sides = ["before": before, "after": after, "after_unknown": unknown]
            return broken(try review("cloudflare_dns_record.a", ["update"], sides))
        }
        #expect(try update(to: record("TXT", "@", "v=spf1 mx -all")) == [])
        #expect(try update(to: record("TXT", "@", "v=sfp1 -all")) == [.mail])
        #expect(try update(to: record("TXT", "old", "v=spf1 -all")) == [.mail])
        #expect(try update(to: record("TXT", "@", "v=spf1"), unknown: ["content": true]) == [.mail])
    }

    @Test(arguments: ["cloudflare_tunnel.a", "cloudflare_zero_trust_tunnel_cloudflared_config.a"])
    func aTunnelThatGoesIsNamed(address: String) throws {
        #expect(
            try review(address, ["delete", "create"]).findings.map(\.entry) == ["dns: tunnel \(address)"])
        #expect(try !review(address, ["delete"]).passes)
        #expect(try review(address, ["delete"], declaring: ["dns: tunnel \(address)"]).passes)
        #expect(try review(address, ["create"]).findings == [])
    }

    @Test func anEditedValueOutranksTheContentThatProvider4Keeps() throws {
        var before = record("MX", "@", "mx.example.net")
        before["value"] = "mx.example.net"
        var after = before
        after["value"] = "mx.exmaple.net"
        let review = try review("cloudflare_record.a", ["update"], ["before": before, "after": after])
        #expect(review.findings.map(\.difference) == ["was MX mx.example.net; is MX mx.exmaple.net"])
    }

    @Test func showsNoValueButNameAndType() throws {
        let before = record("TXT", "hush", "v=spf1 hush", in: "hush")
        let review = try review(
            "cloudflare_dns_record.a", ["delete"], ["before": before, "before_sensitive": ["name": true]])
        #expect(
            review.changes.map(\.description) == [
                "delete cloudflare_dns_record.a (TXT (sensitive), mail: SPF): "
                    + "it is outside the throwaway zone, and mail depends on it"
            ])
        #expect(try !String(decoding: JSONEncoder().encode(review.changes), as: UTF8.self).contains("hush"))
    }
}
