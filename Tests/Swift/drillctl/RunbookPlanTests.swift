import Foundation
import Testing

/// `runbook check` answers what its author has asked, about the project's own runbooks and about foreign ones.
@Suite struct RunbookPlanTests {
    private static let ping = "# Ping\n\n```bash\nkubectl get nodes\n```\n"

    /// Checks a foreign runbook against profile `cluster`, with settings in a file beside it if there are any.
    private func check(_ text: String, settings: String? = nil) async throws -> Program.Ending {
        let program = try Program()
        try program.write(["R.md": text, "R.yml": "runbook: {path: R.md, \(settings ?? "")}"])
        let file = "\(program.ownCheckout)/R.\(settings == nil ? "md" : "yml")"
        return try await program.run(["runbook", "check", file, "--profile", "cluster"])
    }

    @Test(
        arguments: [
            (ping, nil), (ping, "sections: {VaultSeal: Ping}"),
            ("Look:\n\n```bash\nkubectl get nodes\n```", nil),
        ] as [(String, String?)])
    func aForeignRunbookGetsAShortAnswer(_ text: String, _ settings: String?) async throws {
        let ended = try await check(text, settings: settings)
        let lines = ended.out.split(separator: "\n")
        #expect(ended.exit == 0 && lines.count == 5, "\(ended)")
        #expect(lines.dropFirst().first == "    4  operator  kubectl get nodes")
        #expect(lines.count { $0.contains("NodeKill") } == 1)
    }

    @Test func anEditedCopyIsHeldToTheProfilesSettings() async throws {
        let own = try String(
            contentsOfFile: Program.checkout + "/Fixtures/cluster/CLUSTER_RECOVERY.md", encoding: .utf8)
        let ended = try await check(own.replacing("## Vault is sealed", with: "## Vault is seald"))
        #expect(ended.exit == 2 && ended.err.contains("the nearest is \"Vault is seald\""))
    }

    @Test func itSaysWhatTheDrillWantsPrinted() async throws {
        let asked = try await check(Self.ping, settings: "sections: {DatabaseDrop: Ping}")
        #expect(asked.exit == 0 && asked.out.contains("DatabaseDrop fails unless a step prints `LOST`"))
        let waived = try await check(Self.ping, settings: "sections: {DatabaseDrop: Ping}, mustReport: false")
        #expect(waived.out.contains("`mustReport: false` turns") && !waived.out.contains("fails unless"))
    }

    @Test(arguments: [("", "cluster"), ("/Examples/k3s-longhorn", "k3s-longhorn")])
    func theProjectsOwnRunbooksHaveNoFinding(_ folder: String, _ profile: String) async throws {
        var program = try Program()
        program.folder = Program.checkout + folder
        let ended = try await program.run(["runbook", "check", "--profile", profile])
        #expect(ended.exit == 0 && !ended.out.contains("note: this prose"), "\(ended.out)\(ended.err)")
    }

    /// `GOLDEN=write` puts today's output into the page.
    @Test func eachCheckInTheDocsPrintsWhatThePageShows() async throws {
        let folder = Program.checkout + "/docs"
        var examples = 0
        for name in try FileManager.default.subpathsOfDirectory(atPath: folder) where name.hasSuffix(".md") {
            var page = try String(contentsOfFile: "\(folder)/\(name)", encoding: .utf8)
            let bareCheck = /\ndrillctl runbook check(?! \[<path>\])/
            #expect(!page.contains(bareCheck), "\(name) has a check without its output")
            for example in page.components(separatedBy: "```console\n$ drillctl runbook check ").dropFirst() {
                let shown = example.components(separatedBy: "\n```")[0] + "\n"
                let command = String(shown.prefix { $0 != "\n" })
                let ended = try await Program().run(
                    ["runbook", "check"] + command.split(separator: " ").map(String.init))
                let printed = command + "\n" + ended.out + ended.err
                examples += 1
                if ProcessInfo.processInfo.environment["GOLDEN"] == "write" {
                    page = page.replacing(shown + "```", with: printed + "```")
                    try page.write(toFile: "\(folder)/\(name)", atomically: true, encoding: .utf8)
                } else {
                    #expect(printed == shown, "\(name)")
                }
            }
        }
        #expect(examples > 0)
    }
}
