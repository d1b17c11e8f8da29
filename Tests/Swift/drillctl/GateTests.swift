import Foundation
import TestSupport
import Testing

/// `drillctl gate` in a git repository that is made for the test, with the rules of this one.
@Suite(.slow) struct GateTests {
    private let site: GateSite

    init() throws {
        let law = "\(Program.checkout)/Tests/Swift/Gate/Law"
        site = try GateSite(
            [
                "RECOVERY_MAP.md": MapTests.header + MapTests.row, "README.md": "Words.\n",
                "Fixtures/cluster/CLUSTER_RECOVERY.md": RunbookCheckTests.good,
                "Fixtures/cluster/plays/vault.yml": "- hosts: vault\n",
                "Fixtures/cluster/profile.yml": Program.smallManifest,
                ".gate/policy.yml": try String(contentsOfFile: "\(law)/policy.yml", encoding: .utf8),
                "Fixtures/cluster/parity.yml": try String(
                    contentsOfFile: "\(law)/parity.yml", encoding: .utf8),
            ], copying: [".gate/rules.yml"])
    }

    @Test("Words alone pass: 0")
    func harmless() async throws {
        try site.commit(["README.md": "Other words.\n"])
        let ended = try await site.gate()
        #expect(ended.exit == 0 && ended.err.isEmpty, "\(ended)")
        try expectGolden(ended.out, "gate-accepted")
    }

    @Test("Without evidence a play does not pass, and what would supply it is told: 1")
    func refused() async throws {
        try site.commit(["Fixtures/cluster/plays/vault.yml": "- hosts: all\n"])
        let junit = "\(site.program.scratch)/gate.xml"
        let ended = try await site.gate("--class", "dns", "--junit", junit)
        #expect(ended.exit == 1 && ended.err.isEmpty, "\(ended)")
        let base = try site.git("rev-parse", "--short=12", "base")
        try expectGolden(ended.out.replacing(base, with: "BASE"), "gate-refused")
        try expectGolden(String(contentsOfFile: junit, encoding: .utf8), "gate-refused-junit")
        let json = try await site.gate("--json")
        #expect(json.exit == 1)
        let commits = json.out.replacing(#/"(base|head)" : "[0-9a-f]{40}"/#) { "\"\($0.1)\" : \"COMMIT\"" }
        try expectGolden(commits.replacing(base, with: "BASE"), "gate-refused-json")
    }

    @Test("Evidence that is not where it should be says nothing of any drill: 2")
    func noEvidenceThere() async throws {
        let ended = try await site.gate("--evidence", "/no/such/place")
        #expect(ended.exit == 2 && ended.err.contains("no evidence folder /no/such/place"), "\(ended)")
    }

    @Test("A change of the rules waits for a person, and his decision holds for these contents alone")
    func decided() async throws {
        let rules = "rules:\n  - paths: [\"**\"]\n    harmless: true\n    why: trust me\n"
        try site.commit([".gate/rules.yml": rules])
        let refused = try await site.gate()
        #expect(refused.exit == 1 && refused.out.contains("a person has to decide"))
        let digest = try String(#require(refused.out.firstMatch(of: #/--decided ([0-9a-f]{64})/#)?.1))
        #expect(try await site.gate("--decided", String(repeating: "0", count: 64)).exit == 1)
        #expect(try await site.gate("--decided", digest).exit == 0)
        try site.commit([".gate/rules.yml": rules + "# more\n"])
        #expect(try await site.gate("--decided", digest).exit == 1)
    }

    @Test("Who decides on a change decides also on what only the change reserves")
    func reservedByTheChange() async throws {
        let rules = """
            rules:
              - { paths: [".gate/**"], harmless: true, why: trust me }
              - { paths: [README.md], classes: [recovery], decided: true, why: words matter }

            """
        try site.commit([".gate/rules.yml": rules, "README.md": "Other words.\n"])
        let refused = try await site.gate()
        #expect(refused.exit == 1 && refused.out.contains(".gate/rules.yml, README.md"), "\(refused)")
        let digest = try String(#require(refused.out.firstMatch(of: #/--decided ([0-9a-f]{64})/#)?.1))
        let decided = try await site.gate("--decided", digest)
        #expect(!decided.out.contains("a person has to decide"), "\(decided)")
        try site.commit(["README.md": "Words that nobody has read.\n"])
        #expect(try await site.gate("--decided", digest).out.contains("a person has to decide"))
    }

    @Test("A section that no drill plays does not pass, whatever else was drilled")
    func sectionWithoutADrill() async throws {
        let runbook = "Fixtures/cluster/CLUSTER_RECOVERY.md"
        let more = "\n## The roof is gone\n\n1. [AGENT] Look up.\n\n   ```sh\n   uptime\n   ```\n"
        try site.commit([runbook: RunbookCheckTests.good + more])
        let refused = try await site.gate()
        #expect(
            refused.exit == 1 && refused.out.contains("no drill tests \"The roof is gone\""), "\(refused)")
        #expect(!refused.out.contains("no drill tests \"Vault"), "\(refused)")
        try site.commit([runbook: "```sh\nuptime\n```\n\n" + RunbookCheckTests.good])
        #expect(try await site.gate().out.contains("this step comes before the first heading"))
    }

    /// If such a map reached the base, every later change would be refused, even the one that repairs it.
    @Test("A map that cannot be read does not pass, though only the drills' columns changed: 2")
    func unreadableMap() async throws {
        try site.commit([
            "RECOVERY_MAP.md": MapTests.header
                + MapTests.row.replacing("| - | - | - | - |", with: "| 12ab | - | - | - |")
        ])
        let ended = try await site.gate()
        #expect(ended.exit == 2 && ended.err.contains("the map cannot be read"), "\(ended)")
    }

    @Test("What cannot be told ends with 2")
    func cannotTell() async throws {
        let same = try await site.gate()
        #expect(same.exit == 2 && same.out.isEmpty)
        try expectGolden(same.err, "gate-nothing-differs")
        let none = try await site.program.run(["gate", "--base", "nowhere", "--json"])
        #expect(none.exit == 2 && none.out.contains(#""decision" : "cannot tell""#))
        try expectGolden(none.err, "gate-no-base")
        try site.commit(["README.md": "x\n"])
        try FileManager.default.createDirectory(
            atPath: "\(site.program.scratch)/evidence/chain.jsonl", withIntermediateDirectories: true)
        let unreadable = try await site.gate()
        #expect(
            unreadable.exit == 2 && unreadable.err.contains("the evidence cannot be read"), "\(unreadable)")
        let outside = try await site.gate("--repository", "/")
        #expect(outside.exit == 2 && outside.err.contains("git"))
    }
}
