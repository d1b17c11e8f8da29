import Foundation
import Testing

/// `drillctl plan-check`: where its rules come from, what it prints, and how it exits.
@Suite struct PlanCheckTests {
    private static let declaration = ["--may-differ", "plan: vault_mount.kv"]
    private let program: Program
    private var plan: String { "\(program.ownCheckout)/plan.json" }

    init() throws {
        program = try Program()
        try program.write([
            "plan.json": """
            {"format_version": "1.2", "resource_changes": [
              {"address": "vault_mount.kv", "type": "vault_mount", "change": {"actions": ["delete"]}}]}
            """
        ])
    }

    @Test func takesItsRulesFromAProfile() async throws {
        let ending = try await program.run(["plan-check", plan, "--profile", "cluster"])
        #expect(ending.exit == 1)
        #expect(
            ending.out == """
                REFUSED  delete vault_mount.kv: `vault_mount` protects it
                SCRATCH/checkout/plan.json: 1 to delete; 1 refused

                """)
    }

    @Test(arguments: [("vault_*", false), ("vault_policy", true)])
    func takesItsRulesFromOptions(pattern: String, passes: Bool) async throws {
        let ending = try await program.run(
            ["plan-check", plan, "--protect", pattern, "--json"] + Self.declaration)
        let answer = try #require(JSONSerialization.jsonObject(with: Data(ending.out.utf8)) as? [String: Any])
        #expect(ending.exit == (passes ? 0 : 1))
        #expect(answer["passed"] as? Bool == passes)
    }

    @Test func otherMailServersMustBeDeclared() async throws {
        let record = #""zone_id": "z", "name": "@", "type": "MX", "priority": 10"#
        try program.write([
            "plan.json": """
            {"format_version": "1.2", "resource_changes": [
              {"address": "cloudflare_record.mx", "type": "cloudflare_record", "change": {"actions": ["update"],
               "before": {\(record), "content": "mx.example.net"}, "after": {\(record), "content": "mx.exmaple.net"}}}]}
            """
        ])
        let command = ["plan-check", plan, "--zone-id", "z", "--zone-name", "ours.test"]
        let strict = try await program.run(command)
        #expect(strict.exit == 1)
        #expect(
            strict.out == """
                planned  update cloudflare_record.mx (MX @, mail: MX)
                REFUSED  MX ours.test: its mail goes to other servers
                           before: MX 10 mx.example.net
                           after:  MX 10 mx.exmaple.net
                If this is meant, add --may-differ 'dns: MX ours.test'
                SCRATCH/checkout/plan.json: 1 to update; 1 refused

                """)
        #expect(try await program.run(command + ["--strict"]).out == strict.out)
        #expect(try await program.run(command + ["--may-differ", "dns: MX ours.test"]).exit == 0)
    }

    @Test func neverPassesWithoutAPlanOrRules() async throws {
        var program = program
        try program.workThere(with: [:])
        for (arguments, says) in [
            (["-", "--protect", "a"], "standard input is empty"),
            (["none.json", "--protect", "a"], "none.json does not exist"),
            ([plan, "--profile", "cluster"], "has no gate Plan"),
        ] {
            let ending = try await program.run(["plan-check"] + arguments)
            #expect(ending.exit == 2 && ending.out.isEmpty && ending.err.contains(says), "\(ending)")
        }
    }
}
