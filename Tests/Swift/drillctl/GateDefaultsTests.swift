import Evidence
import TestSupport
import Testing

/// What the gate refuses although nobody has asked it to.
@Suite(.slow) struct GateDefaultsTests {
    private static let applying = """
        on: pull_request
        jobs:
          iac:
            steps:
              - run: tofu apply -auto-approve

        """
    private static let workflow = ".gitea/workflows/iac.yml"

    @Test func `a policy without keys asks for Apply and for controls`() async throws {
        let shop = try ShopSite { $0[".gate/policy.yml"] = "maxAgeDays: 40\n" }
        try shop.edit("site.yml")
        try shop.drill()
        try await shop.expectRefused("drillctl apply --base", "not yet failed with an empty section")
    }

    @Test(arguments: [("1", 1), ("TRUE", 1), ("yes", 1), ("false", 0), ("0", 0), ("", 0)])
    func `any true value of CI requires signatures`(value: String, exit: Int32) async throws {
        let shop = try ShopSite()
        try shop.edit("site.yml")
        try shop.drill(signed: false)
        var program = shop.site.program
        program.environment["CI"] = value
        #expect(try await program.run(["gate", "--base", "base"]).exit == exit)
    }

    @Test func `a failure for lost data holds until the files change`() async throws {
        let shop = try ShopSite()
        try shop.edit("site.yml")
        try shop.drill(.failed) { $0.cause = .health }
        try shop.drill()
        try await shop.expectRefused("only your approval is missing")
        try shop.drill(.failed) { $0.cause = .ledger }
        try shop.drill()
        try await shop.expectRefused(
            "failed for lost data", "next: correct the change, the runbook or the case")
        let run = try await shop.site.gate("--run")
        #expect(
            run.exit == 1 && run.out.contains("nothing was run") && run.out.contains("failed for lost data"))
        try shop.edit("site.yml")
        try shop.drill()
        try await shop.expectAccepted()
    }

    @Test func `a workflow that applies before the merge is refused until it is corrected`() async throws {
        let shop = try ShopSite { $0[Self.workflow] = Self.applying }
        let words = "\(Self.workflow):5: `tofu apply` runs on pull_request"
        try shop.site.commit(["NOTE.md": "a\n"])
        try await shop.expectRefused(words, "on: {push: {branches: [")
        #expect(try await shop.site.program.run(["validate"]).out.contains(words))
        try shop.edit(Self.workflow, "pull_request", to: "{push: {branches: [main]}}")
        #expect(try await !shop.site.gate().out.contains("before the merge"))
        #expect(try await !shop.site.program.run(["validate"]).out.contains("before the merge"))
    }

    @Test(arguments: [("2999-01-01", 0), ("2020-01-01", 1)])
    func `a grant can say that a workflow does not reach production`(expires: String, exit: Int32)
        async throws
    {
        let shop = try ShopSite {
            $0[Self.workflow] = Self.applying
            $0[".gate/policy.yml"]?.replace(
                "grants: []",
                with: "grants: [{component: \(Self.workflow), reason: r, owner: o, expires: \(expires)}]")
        }
        try shop.site.commit(["NOTE.md": "a\n"])
        #expect(try await shop.site.gate().exit == exit)
    }
}
