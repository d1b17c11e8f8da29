import Evidence
import Foundation
import TestSupport
import Testing

/// The gate under a policy which asks that each case has failed with an empty section.
@Suite(.slow) struct GateControlTests {
    private static let command =
        "commit everything, then: drillctl mutate RedisIsDown --only empty --new --profile sandbox"

    /// A shop with a changed play, whose drill has passed.
    private static func shop(_ edit: (inout [String: String]) -> Void = { _ in }) throws -> ShopSite {
        let shop = try ShopSite {
            $0[".gate/policy.yml"] = ShopSite.policy(controls: true)
            $0[ShopSite.manifest]?.replace("probes:\n", with: "probes:\n  own: {run: bash drills/page.sh}\n")
            $0["drills/page.sh"] = "true\n"
            edit(&$0)
        }
        try shop.edit("site.yml")
        try shop.drill()
        return shop
    }

    @Test func `a refusal prints the command, and the control outlives plays and commits`() async throws {
        let shop = try Self.shop()
        try await shop.expectRefused("not yet failed with an empty section", "\(Self.command)\n")
        try shop.drill(.failed, empty: true) {
            ($0.commit, $0.started) = (
                String(repeating: "a", count: 40), Timestamp(.init(timeIntervalSince1970: 0))
            )
        }
        try await shop.expectAccepted()
        try shop.edit("roles/cache/tasks/main.yml")
        try shop.drill()
        try await shop.expectAccepted()
    }

    @Test(arguments: [
        (ShopSite.manifest, "systemctl stop", "systemctl kill"), (ShopSite.manifest, "grep PONG", "cat"),
        (ShopSite.manifest, "hgetall", "hvals"), ("drills/page.sh", "true", "exit 0"),
    ])
    func `an edit of the case, a probe or a store outdates it`(path: String, old: String, new: String)
        async throws
    {
        let shop = try Self.shop()
        try shop.drill(.failed, empty: true)
        try shop.edit(path, old, to: new)
        try await shop.expectRefused("the case, the probes or the stores changed since run", Self.command)
    }

    @Test func `a later pass outweighs it, and a later run that shows nothing does not`() async throws {
        let shop = try Self.shop()
        try shop.drill(.failed, empty: true)
        try shop.drill(.unproven, empty: true)
        try await shop.expectAccepted()
        let run = try shop.drill(.passed, empty: true, signed: false)
        try await shop.expectRefused("with an empty section, run \(run) passed", "next: add a probe")
    }

    @Test(arguments: [
        "no trusted key signed it", "in a dirty tree", "its fault was never confirmed",
        "isolation was switched off",
        "is unproven", "not yet failed",
    ])
    func `it counts only as a verdict would`(flaw: String) async throws {
        let shop = try Self.shop()
        try shop.drill(.failed, empty: true, signed: flaw != "no trusted key signed it") {
            switch flaw {
            case "in a dirty tree": $0.dirty = true
            case "its fault was never confirmed": $0.fault?.confirmed = false
            case "isolation was switched off": $0.sandbox.wallLowered = true
            case "is unproven": $0.result = .unproven
            case "not yet failed": $0.mutation = "without line 8"
            default: break
            }
        }
        try await shop.expectRefused(flaw, Self.command)
    }

    @Test func `an edited control does not count`() async throws {
        let shop = try Self.shop()
        try shop.drill(.passed, empty: true)
        let file = try #require(try shop.store.mutations.verdicts().cases.first).folder.appending(
            path: "verdict.json")
        try String(contentsOf: file, encoding: .utf8).replacing(#""passed""#, with: #""failed""#)
            .write(to: file, atomically: true, encoding: .utf8)
        try await shop.expectRefused(
            "the evidence of its control does not verify", "restore evidence/mutations")
    }

    @Test func `a pass cannot be cut from the end of the controls once a drill has run`() async throws {
        let shop = try Self.shop()
        let chain = shop.store.mutations.root.appending(path: "chain.jsonl")
        try shop.drill(.failed, empty: true)
        let shorter = try Data(contentsOf: chain)
        try shop.drill(.passed, empty: true)
        try shop.drill()
        try shorter.write(to: chain)
        try await shop.expectRefused("those at the end were removed")
    }

    @Test func `a case that heals by itself needs none`() async throws {
        let shop = try Self.shop {
            $0["RECOVERY_MAP.md"]?.replace("| first case |", with: "| first case; it's killed |")
            $0[ShopSite.manifest]? += """
                        healsItself: a timer starts Redis
                      - {name: it's killed, inject: {run: kill}, confirm: {run: look}}

                """
        }
        try await shop.expectRefused("passed  first case", #"\#(Self.command) --case 'it'\''s killed'\#n"#)
    }
}
