import Evidence
import Testing

/// The gate under a policy which asks for the bad night.
@Suite struct GateBadNightTests {
    /// A shop with a changed play, and two cases that follow the same two steps and have passed.
    private static func shop(exempting exemption: String = "") throws -> ShopSite {
        let shop = try ShopSite {
            $0[".gate/policy.yml"]? += "badNightMustPass: true\n"
            $0["RECOVERY_MAP.md"]?.replace("| first case |", with: "| first case; killed |")
            $0["docs/RECOVERY.md"]?.replace("Start it,", with: "```sh\nrm -f redis.lock\n```\n\nStart it,")
            $0[ShopSite.manifest]? += """
                      - {name: killed, inject: {run: kill}, confirm: {run: look}}
                    \(exemption)

                """
        }
        try shop.edit("site.yml")
        try shop.drill()
        return shop
    }

    @Test func `each variant that applies needs a pass, and one case starts over for both`() async throws {
        let shop = try Self.shop()
        try await shop.expectRefused(
            "missing first case [started over after step 1]", "missing killed [struck twice]",
            "drillctl run RedisIsDown --profile sandbox --bad-night")
        try shop.drill(variants: ["killed [started over after step 1]", "first case [struck twice]"])
        try await shop.expectRefused("passed  first case [started over", "missing killed [struck twice]")
        try shop.drill(variants: ["killed [struck twice]"])
        try await shop.expectAccepted()
    }

    @Test func `one case's pass does not hide another's failure at the same step`() async throws {
        let shop = try Self.shop(exempting: "skipBadNight: {struck twice: We have only one spare.}")
        try shop.drill(variants: ["first case [started over after step 1]"])
        try await shop.expectAccepted()
        let run = try shop.drill(.failed, variants: ["killed [started over after step 1]"])
        try await shop.expectRefused(
            "missing killed [started over after step 1]", "run \(run) failed",
            "--bad-night --case 'killed [started over after step 1]'")
    }
}
