import Foundation
import Testing

/// Commands in a checkout with two profiles: `cluster` and `shop`.
@Suite struct ProfileChoiceTests {
    private static let manifest = """
        schema: 4
        production: {networks: [203.0.113.0/24]}
        machines: {web: {}}
        probes: {site: {run: "true"}}
        stores: {orders: {use: http, address: "http://web/orders"}}
        drills:
          VaultSeal:
            breaks: the shop's Vault
            cases:
              - {name: sealed, inject: {run: "true"}, confirm: {use: vault.sealed}}
              - name: clock behind
                inject: {use: machine.power-cut, target: web, clockBehind: 1d}
                confirm: {use: vault.sealed}

        """
    private static func map(cases: String) -> String {
        MapTests.header + MapTests.row
            + "| shop | Sealed | VaultSeal | \(cases) | vault | 1 min | 0 writes | - | - | - | - |\n"
    }

    private var program: Program

    init() throws {
        program = try Program()
        try program.workThere(with: [
            "Fixtures/shop/profile.yml": Self.manifest,
            "Fixtures/shop/CLUSTER_RECOVERY.md": "# Shop\n\n## Sealed\n\nUnseal.\n\n```sh\ntrue\n```\n",
            "RECOVERY_MAP.md": Self.map(cases: "sealed; clock behind"),
        ])
    }

    @Test mutating func aChoiceIsRememberedAndGivesWayToTheEnvironmentAndTheOption() async throws {
        #expect(try await program.run(["use"]).out == "cluster\n")
        #expect(try await program.run(["use", "shop"]).out == "shop\n")
        #expect(try await program.run(["explain"]).out == "VaultSeal  the shop's Vault\n")
        #expect(
            try await program.run(["explain", "--profile", "cluster"]).out == "VaultSeal  Vault is sealed\n")

        program.environment["PROFILE"] = "cluster"
        #expect(try await program.run(["use"]).out == "shop\n")
        program.environment["DRILL_PROFILE"] = "cluster"
        #expect(try await program.run(["use"]).out == "cluster\n")
        program.environment = [:]

        let unknown = try await program.run(["use", "shoe"])
        #expect(unknown.exit == 2 && unknown.err.contains("there is no profile `shoe`"))
        #expect(try await program.run(["use"]).out == "shop\n")
        #expect(try await program.run(["use", "--forget"]).out == "cluster\n")
    }

    @Test func casesBelongToAProfile() async throws {
        #expect(try await !program.run(["map", "check"]).out.contains("VaultSeal has no case"))
        try program.write(["RECOVERY_MAP.md": Self.map(cases: "sealed; \(MapTests.seal[0])")])
        let ended = try await program.run(["map", "check"])
        #expect(
            ended.out.contains("RECOVERY_MAP.md:4: VaultSeal has no case \"\(MapTests.seal[0])\""), "\(ended)"
        )
        #expect(ended.out.contains("RECOVERY_MAP.md:4: VaultSeal also has the case \"clock behind\""))
    }

    @Test(arguments: [
        (
            ["--profile", "shop", "--case", "clock"],
            "make drill PROFILE=shop PROVIDER=qemu CASES='clock behind'"
        ),
        (["--profile", "shop", "--provider", "qemo"], "there is no provider `qemo`; did you mean `qemu`?"),
        (["--profile", "shop", "VaultSeel"], "the most similar name in profile shop is VaultSeal"),
    ])
    func aRunThatCannotBeSaysWhyBeforeAnythingStarts(options: [String], words: String) async throws {
        let ended = try await program.run(["run"] + options)
        #expect(ended.exit == 2 && ended.err.contains(words), "\(ended)")
    }

    @Test func aMistakeInTheManifestIsToldByFileAndLine() async throws {
        try program.write([
            "Fixtures/shop/profile.yml": Self.manifest.replacing("target: web", with: "target: wed")
        ])
        let ended = try await program.run(["run", "--profile", "shop"])
        #expect(
            ended.exit == 2 && ended.err.hasPrefix("drillctl: Fixtures/shop/profile.yml:12: "), "\(ended)")
    }
}
