import Foundation
import TestSupport
import Testing

/// The gate in a repository with two profiles.
@Suite(.slow) struct ProfileGateTests {
    private struct Answer: Decodable {
        struct Drill: Decodable {
            struct Case: Decodable {
                var name: String
                var missing: [String]
            }
            var profile: String
            var drill: String
            var cases: [Case]
        }
        var decision: String
        var reasons: [String]
        var drills: [Drill]
        var supply: [String]

        var required: [String] { drills.map { "\($0.profile) \($0.drill)" } }
        var missing: [Drill.Case] { drills.flatMap(\.cases).filter { !$0.missing.isEmpty } }
    }

    private static let clusterDrills = ["cluster VaultSeal", "cluster PowerCut"]
    private let place: TwoProfileSite

    init() throws { place = try TwoProfileSite() }

    private func ask(_ options: String...) async throws -> Answer {
        var program = place.site.program
        program.path = Program.path(of: "drill-gate")
        let ended = try await program.run(["--base", "base", "--json"] + options)
        return try JSONDecoder().decode(Answer.self, from: Data(ended.out.utf8))
    }

    @Test(arguments: [
        "Fixtures/cluster/repositories/erp/values.yaml",
        "Fixtures/cluster/hooks/unseal.sh", "Fixtures/cluster/iac/new.tf",
    ])
    func `an edit outdates the verdicts of cluster, and needs only its drills`(path: String) async throws {
        try place.drill("shop")
        try place.drill("cluster")
        try place.edit(path)
        let refused = try await ask()
        #expect(refused.decision == "refuse" && refused.reasons == [])
        #expect(refused.required == Self.clusterDrills && refused.missing.count == 3)
        for one in refused.missing {
            #expect(one.missing[0].contains("these changed: the profile's files or the Ansible collection ("))
        }
        #expect(
            refused.supply.first?.hasSuffix("make drill FILTER='VaultSeal|PowerCut' PROFILE=cluster") == true)
        try place.drill("cluster")
        #expect(try await ask().decision == "accept")
    }

    @Test func `an edit of the collection outdates the verdicts of each profile`() async throws {
        try place.drill("shop")
        try place.drill("cluster")
        try place.edit("Ansible/guard/plugin.py")
        #expect(try await ask().missing.count == 5)
        try place.drill("cluster")
        #expect(try await ask().missing.map(\.name) == ["sealed", "full"])
        try place.drill("shop")
        #expect(try await ask().decision == "accept")
    }

    @Test func `an edit of shop needs only its drills, and leaves the verdicts of cluster valid`()
        async throws
    {
        try place.edit("Fixtures/cluster/hooks/unseal.sh")
        try place.drill("cluster")
        try place.edit("Fixtures/shop/plays/site.yml")
        let both = try await ask()
        #expect(both.missing.map(\.name) == ["sealed", "full"])
        try place.site.git("tag", "--force", "base", "HEAD~")
        #expect(try await ask().required == ["shop VaultSeal", "shop DiskFull"])
        try place.drill("shop")
        #expect(try await ask().decision == "accept")
    }

    @Test func `a shared file or an asked class needs every drill, each in one profile`() async throws {
        try place.edit("Fixtures/cluster/repositories/erp/values.yaml")
        #expect(try await ask("--class", "gitops").required == ["shop DiskFull"] + Self.clusterDrills)
        try place.site.git("tag", "--force", "base")
        try place.edit("Sources/Engine/DrillEngine/Engine.swift")
        try place.drill("cluster")
        let answer = try await ask()
        #expect(answer.required == ["shop DiskFull"] + Self.clusterDrills)
        #expect(answer.missing.map(\.name) == ["full"])
    }

    @Test func `a declared loss can be approved if only an asked class needs the plan`() async throws {
        let site = place.site
        try site.commit([".gate/policy.yml": "maxAgeDays: 35\nchecks: {cluster: {dns: [Plan]}}\n"])
        try site.git("tag", "--force", "base")
        try place.edit("README.md")
        try place.plan(declaring: "record MX example.org")
        let refused = try await site.gate("--class", "dns")
        #expect(refused.exit == 1 && refused.out.contains("a person has to approve this"), "\(refused)")
        let digest = try String(#require(refused.out.firstMatch(of: #/--decided ([0-9a-f]{64})/#)?.1))
        #expect(try await site.gate("--class", "dns", "--decided", digest).exit == 0)
        try place.edit("README.md")
        #expect(try await site.gate("--class", "dns", "--decided", digest).exit == 1)
    }

    @Test func `a hook that is made executable outdates the verdicts`() async throws {
        try place.drill("cluster")
        try FileManager.default.setAttributes(
            [.posixPermissions: 0o755],
            ofItemAtPath: "\(place.site.repository)/Fixtures/cluster/hooks/unseal.sh")
        try place.site.commit([:])
        let missing = try await ask().missing
        #expect(
            missing.count == 3
                && missing.allSatisfy {
                    $0.missing[0].hasSuffix("files are executable (Fixtures/cluster/hooks/unseal.sh)")
                })
    }

    @Test func `an edit of one section outdates only its own drill`() async throws {
        try place.drill("cluster")
        try place.site.commit([
            "Fixtures/cluster/CLUSTER_RECOVERY.md": TwoProfileSite.runbook.replacing(
                "Look.", with: "Look twice.")
        ])
        #expect(try await ask().missing.map(\.name) == ["sealed"])
    }

    @Test func `the runbook is the one that the manifest names, read with its settings`() async throws {
        try place.site.commit([
            "Fixtures/cluster/profile.yml": "runbook: {path: OTHER.md, shell: as typed}\n",
            "Fixtures/cluster/OTHER.md": TwoProfileSite.runbook.replacing("Look.", with: "Look twice."),
        ])
        try place.drill("cluster")
        let unapproved = try await ask()
        #expect(unapproved.missing.isEmpty && unapproved.reasons.count == 1)
        let digest = try #require(unapproved.supply.last?.split(separator: " ").last)
        #expect(try await ask("--decided", String(digest)).decision == "accept")
        try place.site.commit(["Fixtures/cluster/profile.yml": "runbook: {paht: OTHER.md}\n"])
        let broken = try await ask()
        #expect(broken.decision == "cannot tell")
        #expect(broken.reasons[0].hasPrefix("Fixtures/cluster/profile.yml:1: unknown key `paht`"))
    }

    @Test func `a case that a provider could not run is wanted like any other`() async throws {
        try place.edit("Fixtures/cluster/hooks/unseal.sh")
        try place.drill("cluster", skipping: "old clocks")
        let refused = try await ask()
        #expect(refused.decision == "refuse" && refused.missing.map(\.name) == ["old clocks"])
        try place.drill("cluster", skipping: "at once")
        #expect(try await ask().decision == "accept")
    }

    @Test func `a mutated drill does not count, even among the verdicts`() async throws {
        try place.edit("Fixtures/cluster/hooks/unseal.sh")
        try place.drill("cluster", mutation: "step 1 removed")
        let refused = try await ask()
        #expect(refused.reasons == [] && refused.missing.count == 3)
        #expect(refused.missing.allSatisfy { $0.missing[0].hasSuffix("never drilled") })
    }
}
