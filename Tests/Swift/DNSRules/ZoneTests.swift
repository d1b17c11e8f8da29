import Evidence
import Foundation
import Testing

@testable import DNSRules

/// What the rules say of the zone that a plan leaves.
struct ZoneTests {
    private typealias Example = (edits: [String: String], says: String)

    private static let spf = "@ TXT v=spf1 include:example.net ip4:198.51.100.0/24"

    private static let faults: [Example] = [
        (["new": "@ TXT v=spf1 include:news.example.org ~all"], "more than one SPF"),
        (["new": #"@ TXT "v=sp" "f1 -all""#], "more than one SPF"),
        (["spf": "\(spf) inclde:a.test -all"], "not valid: inclde:a.test"),
        (["spf": "\(spf) ip4:192.0.2.0/33 -all"], "not valid"),
        (["spf": #"@ TXT "v=spf1" "include:example.net -all""#], "does not begin"),
        (["spf": #"@ TXT "v=spf1 include:example.net -all"#], "does not begin"),
        (["spf": "\(spf) all"], "allows everyone"),
        (["spf": "\(spf) ip6:::/0 -all"], "allows everyone"),
        (["spf": "\(spf) include:ours.test -all"], "lookups"),
        (
            [
                "spf": "\(spf) include:b.ours.test",
                "new": "b TXT v=spf1\(String(repeating: " a:a.test", count: 9))",
            ], "lookups"
        ),
        (["spf": "\(spf) include:mail.ours.test -all"], "no such record"),
        (["new": "_dmarc TXT v=DMARC1; p=none"], "more than one DMARC"),
        (["dmarc": "_dmarc TXT v=DMARC1 p=rejected"], "does not begin"),
        (["dmarc": "_dmarc TXT v=DMARC1; p=rejected"], "invalid value: p=rejected"),
        (["dmarc": "_dmarc TXT v=DMARC1; p=none; rua=me@ours.test"], "invalid value"),
        (["key": "s2._domainkey TXT v=DKIM1; p=\(Keys.long.prefix(240))"], "cut off"),
        (["key": "s2._domainkey TXT p=\(Keys.weak)"], "fewer than"),
        (["key": "s2._domainkey TXT anything"], "no key"),
        (["dkim": "s1._domainkey CNAME dkim.example.net proxied"], "proxied"),
        (["mail": "mail CNAME 1234.cfargotunnel.com proxied"], "behind a tunnel"),
        (["mail": "mail CNAME mx.example.net"], "alias"),
        (["mail": "mail A 192.0.2.300"], "not valid"),
        (["mail": ""], "no such record"),
        (["mx": "@ MX 10 192.0.2.1"], "not a host's name"),
        (["mx": "@ MX 0 ."], "takes no mail"),
        (["www": ""], "no such record: www.ours.test"),
        (["www": "www CNAME erp.ours.test"], "loop"),
        (["new": "erp TXT hello"], "CNAME beside"),
        (["new": "@ A 192.0.2.9"], "CNAME beside"),
        (["new": "wiki.ours.test.ours.test A 192.0.2.9"], "repeats the domain"),
    ]

    @Test(arguments: faults, [4, 5])
    private func aBrokenZoneIsRefusedWhateverIsDeclared(example: Example, provider: Int) throws {
        var plan = ZonePlan()
        plan.provider = provider
        plan.rules.mayDiffer = ["dns: *"]
        let refused = try plan.review(example.edits).findings.filter { $0.result == .refused }
        #expect(refused.contains { $0.reason.contains(example.says) }, "\(refused)")
    }

    private static let risks: [Example] = [
        (["mx": "@ MX 10 mx.exmaple.net"], "MX ours.test"),
        (["mx": "@ MX 30 mx.example.net"], "MX ours.test"),
        (["mx": "@ MX 10 ?"], "MX ours.test"),
        (["mx": ""], "MX ours.test"),
        (["new": "@ MX 5 mx.example.org"], "MX ours.test"),
        (["mail": "mail A 192.0.2.2"], "address mail.ours.test"),
        (["mail": "mail A 192.0.2.1 proxied"], "MX ours.test"),
        (["spf": "\(spf) a:www.ours.test -all"], "SPF ours.test"),
        (["new": "_imaps._tcp SRV www.ours.test"], "name _imaps._tcp.ours.test"),
        (["spf": "@ TXT v=spf1 ip4:198.51.100.0/24 -all include:example.net"], "SPF ours.test"),
        (["spf": "@ TXT v=spf1 include:example.net ip4:198.51.100.0/25 -all"], "SPF ours.test"),
        (["spf": "@ TXT v=spf1 -ip4:198.51.100.7 include:example.net ip4:198.51.100.0/24"], "SPF ours.test"),
        (["dkim": "s1._domainkey CNAME dkim.exmaple.net"], "DKIM s1._domainkey.ours.test"),
        (["key": "s2._domainkey TXT p=\(Keys.short)"], "DKIM s2._domainkey.ours.test"),
        (["key": "s2._domainkey TXT v=DKIM1; p="], "DKIM s2._domainkey.ours.test"),
        (["dmarc": ""], "DMARC _dmarc.ours.test"),
        (["erp": ""], "name erp.ours.test"),
        (["apex": ""], "name ours.test"),
        (["new": "erp NS ns.example.org"], "name erp.ours.test"),
        (["new": "wiki CNAME elsewhere.ours.test"], "name wiki.ours.test"),
    ]

    @Test(arguments: risks, [4, 5])
    private func aRiskIsRefusedUntilItIsDeclared(example: Example, provider: Int) throws {
        var plan = ZonePlan()
        plan.provider = provider
        let entry = "dns: \(example.says)"
        #expect(try plan.review(example.edits).declaration == "--may-differ '\(entry)'")

        plan.rules.mayDiffer = [entry, "db: table other"]
        let review = try plan.review(example.edits)
        var verdict = Verdict(drill: "Plan", case: "")
        review.describe(in: &verdict)
        #expect(review.passes && verdict.change?.mayDiffer == [entry])
        #expect(verdict.change?.effects.filter { $0.kind == .declared }.map(\.what) == [entry])
    }

    private static let harmless: [[String: String]] = [
        ["new": "wiki CNAME tunnel.example.net proxied"], ["new": "@ TXT site-verification=abc"],
        ["new": "www TXT hello"], ["spf": "\(spf) include:news.example.org mx ~all"],
        ["spf": "@ TXT v=spf1 ip4:198.51.0.0/16 +include:Example.NET. exists:%{i}.ours.test ?all"],
        ["spf": "@ TXT v=spf1 redirect=_spf.ours.test", "new": "_spf\(spf.dropFirst()) -all"],
        ["spf": spf + String(repeating: " a:a.test", count: 9)],
        ["mx": "@ MX 1 MX.example.net."], ["dmarc": #"_dmarc TXT "v=DMARC1\; p=reject\059" " pct=100""#],
        ["key": "s2._domainkey TXT v=DKIM1; k=rsa; p=\(Keys.long);"],
        ["new": "s3._domainkey TXT p=\(Keys.bare)"],
        ["new": "s3._domainkey TXT k=ed25519; p=\(Data(count: 32).base64EncodedString())"],
        ["new": "other.test._report._dmarc TXT v=DMARC1"], ["new": "parked MX 0 ."],
        ["new": "*.apps A 192.0.2.9", "erp": "erp CNAME erp.apps.ours.test"],
        ["new": "lab NS ns.example.org", "erp": "erp CNAME erp.lab.ours.test"],
    ]

    @Test(arguments: harmless, [4, 5])
    func aHarmlessChangePassesWithoutAWord(edits: [String: String], provider: Int) throws {
        var plan = ZonePlan()
        plan.provider = provider
        let review = try plan.review(edits)
        #expect(review.passes && review.findings == [])
    }

    private static let mailHosts = [
        "Zoho": [
            "@ MX 10 mx.zoho.eu", "@ MX 20 mx2.zoho.eu", "@ MX 50 mx3.zoho.eu",
            "@ TXT v=spf1 include:zohomail.eu ~all", "@ TXT zoho-verification=zb1234.zmverify.zoho.eu",
            "zb1234 CNAME zmverify.zoho.eu", "zmail._domainkey TXT v=DKIM1; k=rsa; p=\(Keys.short)",
            "_dmarc TXT v=DMARC1; p=none; rua=mailto:a@ours.test; ruf=mailto:a@ours.test; sp=none; adkim=r; aspf=r",
        ],
        "Google": [
            "@ MX 1 smtp.google.com", "old MX 1 ASPMX.L.GOOGLE.COM.", "old MX 5 ALT1.ASPMX.L.GOOGLE.COM.",
            "@ TXT v=spf1 include:_spf.google.com ~all", "@ TXT google-site-verification=abc",
            "google._domainkey TXT v=DKIM1; k=rsa; p=\(Keys.long)", "mail CNAME ghs.googlehosted.com",
            "_dmarc TXT v=DMARC1; p=reject; rua=mailto:a@ours.test, mailto:b@ours.test; pct=100; adkim=s; aspf=s",
        ],
        "Fastmail": [
            "@ MX 10 in1-smtp.messagingengine.com", "@ MX 20 in2-smtp.messagingengine.com",
            "* MX 10 in1-smtp.messagingengine.com", "@ TXT v=spf1 include:spf.messagingengine.com ?all",
            "fm1._domainkey CNAME fm1.ours.test.dkim.fmhosted.com", "_dmarc TXT v=DMARC1; p=none;",
            "_submission._tcp SRV .", "_submissions._tcp SRV smtp.fastmail.com",
            "_imaps._tcp SRV imap.fastmail.com",
        ],
        "Microsoft": [
            "@ MX 0 ours-test.mail.protection.outlook.com", "@ TXT MS=ms12345678",
            "@ TXT v=spf1 include:spf.protection.outlook.com -all",
            "autodiscover CNAME autodiscover.outlook.com",
            "selector1._domainkey CNAME selector1-ours-test._domainkey.ours.onmicrosoft.com",
            "_sipfederationtls._tcp SRV sipfed.online.lync.com",
            "_dmarc TXT v=DMARC1; p=reject; pct=100; rua=mailto:a@ours.test; ruf=mailto:b@ours.test; fo=1",
        ],
    ]

    @Test(arguments: mailHosts.keys.sorted(), [4, 5])
    func theRecordsOfAMailHostPass(host: String, provider: Int) throws {
        var plan = ZonePlan()
        plan.provider = provider
        plan.before = ["apex": "@ CNAME tunnel.example.net proxied"]
        let lines = try #require(Self.mailHosts[host]).enumerated().map { ("new\($0.offset)", $0.element) }
        let review = try plan.review(Dictionary(uniqueKeysWithValues: lines))
        #expect(review.passes && review.findings == [] && review.changes.count == lines.count)
    }

    @Test func anOldFaultWarnsAndMayBeRepaired() throws {
        var plan = ZonePlan()
        plan.before["second"] = "@ TXT v=spf1 include:news.example.org ~all"
        plan.before["key"] = "s2._domainkey TXT p=\(Keys.long.prefix(240))"
        let untouched = try plan.review(["new": "wiki A 192.0.2.9"])
        #expect(untouched.passes && untouched.findings.map(\.kind) == [.oldFault, .oldFault])
        let repaired = try plan.review([
            "second": "", "spf": "\(Self.spf) include:news.example.org -all",
            "key": "s2._domainkey TXT p=\(Keys.long)",
        ])
        #expect(repaired.passes && repaired.findings == [])
        #expect(try !plan.review(["spf": ""]).passes)
    }

    @Test func aMailHostAtTheApexMayBecomeProxied() throws {
        var plan = ZonePlan()
        plan.before = ["apex": "@ A 192.0.2.1", "mx": "@ MX 10 ours.test", "spf": "@ TXT v=spf1 a mx -all"]
        let proxied = ["apex": "@ A 192.0.2.1 proxied"]
        #expect(
            try plan.review(proxied).declaration
                == "--may-differ 'dns: MX ours.test' --may-differ 'dns: SPF ours.test'")
        plan.before.merge(proxied) { $1 }
        #expect(try plan.review(["new": "wiki A 192.0.2.9"]).findings == [])
    }

    @Test func aPlansDigestFollowsTheRecordsThatItChanges() throws {
        var plan = ZonePlan()
        plan.rules.mayDiffer = ["dns: MX ours.test"]
        func digests(_ edits: [String: String]) throws -> [String] {
            var verdict = Verdict(drill: "Plan", case: "")
            try plan.review(edits).describe(in: &verdict)
            return try #require(verdict.change?.planDigests)
        }
        let edits = ["mx": "@ MX 10 mx.example.org", "new": "wiki A 192.0.2.9"]
        let first = try digests(edits)
        #expect(try digests(edits.merging(["mx": "@ MX 10 mx.exmaple.org"]) { $1 }) != first)
        #expect(try digests(edits.merging(["new": "wiki A 192.0.2.8"]) { $1 }) != first)
        plan.before["untouched"] = "shop A 192.0.2.7"
        #expect(try digests(edits) == first)
    }

    @Test func anUnknownValueIsNamed() throws {
        let review = try ZonePlan().review(["new": "@ TXT ?"])
        #expect(review.passes && review.findings.map(\.subject) == ["record cloudflare_dns_record.new"])
    }

    @Test func aSensitiveValueIsNotShownEvenThroughAnotherRecord() throws {
        var plan = ZonePlan()
        plan.before["spf"] = "@ TXT v=spf1 include:_spf.ours.test -all"
        plan.before["inner"] = "_spf TXT v=spf1 include:hush.test sensitive"
        let findings = try plan.review(["inner": "_spf TXT v=spf1 hush"]).findings
        #expect(findings.count == 3)
        #expect(try !String(decoding: JSONEncoder().encode(findings), as: UTF8.self).contains("hush"))
    }

    @Test(arguments: [4, 5]) func theDomainIsFoundInThePlan(provider: Int) throws {
        var plan = ZonePlan()
        plan.provider = provider
        plan.rules.throwawayZone = ThrowawayZone(id: "ours", name: nil)
        let review = try plan.review(["www": ""])
        #expect(review.findings.filter { $0.kind == .fault }.map(\.subject) == ["name erp.ours.test"])
        #expect(review.notes.isEmpty == (provider == 4))
    }
}
