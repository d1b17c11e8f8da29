import Evidence
import TestSupport
import Testing

/// The gate under a policy which asks for the bad night.
@Suite(.slow) struct GateBadNightTests {
    /// A shop with a changed play, and two cases that follow the same step and have passed.
    private static func shop(exempting exemption: String = "") throws -> ShopSite {
        let shop = try ShopSite {
            $0[".gate/policy.yml"]? += "badNightMustPass: true\n"
            $0["RECOVERY_MAP.md"]?.replace("| first case |", with: "| first case; killed |")
            $0[ShopSite.manifest]? += """
                      - {name: killed, inject: {run: kill}, confirm: {run: look}}
                    \(exemption)

                """
        }
        try shop.edit("site.yml")
        try shop.drill()
        return shop
    }

    @Test func `each variant that applies needs a pass`() async throws {
        let shop = try Self.shop()
        try await shop.expectRefused(
            "missing first case [started over]", "missing killed [struck twice]",
            "drillctl run RedisIsDown --profile sandbox --bad-night")
        try shop.drill(variants: ["started over", "first case [struck twice]"])
        try await shop.expectRefused("passed  first case [started over]", "missing killed [struck twice]")
        try shop.drill(variants: ["killed [struck twice]"])
        try await shop.expectAccepted()
    }

    @Test func `neither another case nor a single break starts over for a case`() async throws {
        let shop = try Self.shop(exempting: "skipBadNight: {struck twice: We have only one spare.}")
        try shop.drill(variants: ["first case [started over]", "killed [started over after step 1]"])
        try await shop.expectRefused("missing killed [started over]")
        try shop.drill(variants: ["killed [started over]"])
        try await shop.expectAccepted()
    }
}
