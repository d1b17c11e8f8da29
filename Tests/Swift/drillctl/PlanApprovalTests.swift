import Testing

struct PlanApprovalTests {
    @Test func `an approval of a plan ends when the same files plan other records`() async throws {
        let place = try TwoProfileSite()
        let site = place.site
        try site.commit([".gate/policy.yml": "maxAgeDays: 35\nchecks: {cluster: {dns: [Plan]}}\n"])
        try site.git("tag", "--force", "base")
        try place.edit("README.md")
        try place.plan(declaring: "dns: MX example.org", digests: ["first"])
        let refused = try await site.gate("--class", "dns")
        let digest = try String(#require(refused.out.firstMatch(of: #/--decided ([0-9a-f]{64})/#)?.1))
        try place.plan(declaring: "dns: MX example.org", digests: ["first"])
        #expect(try await site.gate("--class", "dns", "--decided", digest).exit == 0)
        try place.plan(declaring: "dns: MX example.org", digests: ["second"])
        #expect(try await site.gate("--class", "dns", "--decided", digest).exit == 1)
    }
}
