import DrillManifest
import Foundation
import Testing

@testable import DNSRules
@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// What is read as a plan, and what is not.
struct TofuPlanTests {
    /// OpenTofu 1.11 with Cloudflare's provider 2.8, after an MX record was taken out of the code; trimmed.
    private static let real = #"""
        {"format_version": "1.2", "terraform_version": "1.11.5",
        "resource_changes": [{"address": "cloudflare_record.app[\"erp\"]", "mode": "managed",
        "type": "cloudflare_record", "name": "app", "index": "erp",
        "provider_name": "registry.opentofu.org/cloudflare/cloudflare", "change": {"actions": ["no-op"],
        "before": {"id": "erp", "metadata": {}, "name": "erp", "proxied": true, "ttl": 1, "type": "CNAME",
        "value": "tunnel.example.net", "zone_id": "0123456789abcdef0123456789abcdef"}, "after": {"id": "erp",
        "metadata": {}, "name": "erp", "proxied": true, "ttl": 1, "type": "CNAME",
        "value": "tunnel.example.net", "zone_id": "0123456789abcdef0123456789abcdef"}, "after_unknown": {},
        "before_sensitive": {"metadata": {}}, "after_sensitive": {"metadata": {}}}},
        {"address": "cloudflare_record.mx[\"mx2\"]", "mode": "managed", "type": "cloudflare_record",
        "name": "mx", "index": "mx2", "provider_name": "registry.opentofu.org/cloudflare/cloudflare",
        "change": {"actions": ["delete"], "before": {"id": "mx2", "metadata": {}, "name": "throwaway.test",
        "priority": 20, "proxied": false, "ttl": 1, "type": "MX", "value": "mx2.example.net",
        "zone_id": "0123456789abcdef0123456789abcdef"}, "after": null, "after_unknown": {},
        "before_sensitive": {"metadata": {}}, "after_sensitive": false},
        "action_reason": "delete_because_each_key"}], "errored": false}
        """#

    @Test func readsARealPlan() throws {
        var rules = PlanRules()
        let plan = try TofuPlan(json: Data(Self.real.utf8), name: "plan")
        #expect(rules.review(plan).breaches(of: .zone).count == 1)
        rules.throwawayZone = ThrowawayZone(id: "0123456789abcdef0123456789abcdef", name: nil)
        #expect(
            rules.review(plan).changes.map(\.description) == [
                #"delete cloudflare_record.mx["mx2"] (MX throwaway.test, mail: MX): mail depends on it"#
            ])
    }

    @Test func aPlanMayHaveNoResources() throws {
        let json = #"{"format_version":"1.9","planned_values":{"root_module":{}},"errored":false}"#
        #expect(try PlanRules().review(TofuPlan(json: Data(json.utf8), name: "plan")).summary == "no changes")
    }

    @Test(arguments: [
        ("", "is empty"), ("PK\u{3}\u{4}hush", "binary form"), ("hush", "not a JSON object"),
        (#"["hush"]"#, "not a JSON object"), (#"{"format_version":"1.2","a":"hush"#, "cut off"),
        ("{}", "is not a plan"), (#"{"format_version":"1.0"}"#, "is not a plan"),
        (#"{"format_version":"1.0","values":{"a":"hush"}}"#, "a state"),
        (#"{"version":4,"lineage":"hush","resources":[]}"#, "a state"),
        (#"{"@level":"info"}"# + "\n" + #"{"@level":"info"}"#, "the log"),
        (#"{"format_version":"2.0","planned_values":{}}"#, "format_version"),
        (#"{"format_version":"1.2","planned_values":{},"errored":true}"#, "ended with an error"),
        (#"{"format_version":"1.2","planned_values":{},"deferred_changes":[{}]}"#, "defers"),
        (#"{"format_version":"1.2","resource_changes":[{"address":"a.b","type":"a"}]}"#, "[0].change"),
        (
            #"{"format_version":"1.2","resource_changes":[{"address":"a.b","type":"a","change":{"actions":["hush"]}}]}"#,
            "unknown action for a.b"
        ),
    ])
    func saysWhatAFileIsInstead(text: String, says: String) throws {
        let error = try #require(throws: DrillError.self) { try TofuPlan(json: Data(text.utf8), name: "f") }
        #expect(error.what.contains(says))
        #expect(!error.description.contains("hush"))
    }

    @Test func keepsTheHeadlineAndPlaceOfAnError() {
        let printed = """

            Error: Invalid function argument

              on main.tf line 17, in locals:
              17:   a = tonumber(var.token)
                ├────────────────
                │ var.token is "hush"

            Invalid value for "v" parameter: cannot convert "hush" to number.

            Error: No value for required variable
            """
        #expect(
            TofuRoot.errors(in: printed)
                == "main.tf:17: Invalid function argument; No value for required variable")
    }
}
