import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// Which steps an edited file needs.
struct RolloutTests {
    private static let changes = """
        changes:
          - {name: migrate, paths: app/*.sql, apply: {run: migrate}, outage: 2m}
          - {name: push, paths: [app/**], apply: {run: push}, probes: site}
        drills:
        """

    @Test(
        arguments: [
            (["app/chart/values.yaml"], ["push"]),
            (["app/1.sql"], ["migrate"]),
            (["plays/gone.yml", "app/a.py", "app/1.sql"], ["migrate", "push", "provision again"]),
            (
                [
                    "CLUSTER_RECOVERY.md", "profile.yml", "parity.yml", "faults/new.sh", "gates/a",
                    "changes/b",
                ], []
            ),
        ] as [([String], [String])])
    func `the first entry that covers a file counts, and plays take the rest`(
        files: [String], names: [String]
    ) throws {
        let fixture = try ProfileFixture()
        let rollout = Rollout(of: files, in: try fixture.load(replacing: "drills:", with: Self.changes))
        #expect(rollout.names == names)
        #expect(rollout.allowedOutage == .seconds(names.contains("migrate") ? 120 : 30))
    }

    @Test func `a folder of faults counts for provisioning if that names a file in it`() throws {
        let fixture = try ProfileFixture()
        try fixture.write("", to: "faults/other.sh")
        #expect(try ProvisioningInputs(of: fixture.load()).paths["profile/faults"] == nil)
        let profile = try fixture.load(
            replacing: "provision:", with: "provision:\n  - run: bash faults/other.sh")
        #expect(ProvisioningInputs(of: profile).paths["profile/faults"] != nil)
    }

    @Test(arguments: [
        ("probes: site", "probes: sight", "site"), ("paths: app/*.sql", "paths: []", "name at least one"),
        ("outage: 2m", "outrage: 2m", "outage"),
    ])
    func `a mistake is told by its line`(old: String, new: String, words: String) throws {
        let fixture = try ProfileFixture()
        let error = #expect(throws: (any Error).self) {
            try fixture.load(replacing: "drills:", with: Self.changes.replacing(old, with: new))
        }
        let text = error.map { "\($0)" } ?? ""
        #expect(text.hasPrefix("profile.yml:1") && text.contains(words), "\(text)")
    }
}
