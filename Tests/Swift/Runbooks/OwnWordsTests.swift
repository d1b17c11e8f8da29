import Testing

@testable import Runbooks

/// Runbooks in their authors' own words, in a lab whose machines have ordinary words as names.
struct OwnWordsTests {
    private static let lab = LabFacts(
        machines: [
            "store": "store", "store.lab.example": "store", "file-safe": "file-safe",
            "your-server": "your-server",
        ], groups: ["web"])

    private func wild(_ text: String, _ settings: String = "") throws -> Wild {
        var wild = try Wild(text, "  reading: wide\n" + settings, lab: Self.lab)
        wild.profile.hosts = Array(Self.lab.machines.keys)
        wild.profile.operatorPrograms = .operatorSide(tools: [])
        return wild
    }

    private func findings(_ text: String) throws -> [RunbookFinding] {
        try wild(text).checked().flatMap(\.findings)
    }

    /// The same runbook after one round of suggestions, with `store` for each machine that is left open.
    private func suggested(_ text: String) throws -> Wild {
        let first = try wild(text)
        let lines = try Suggestions.yaml(for: first.checked(), of: first.runbook).lines.dropFirst(2)
        return try wild(text, lines.joined(separator: "\n").replacing("MACHINE", with: "store"))
    }

    private func sh(_ script: String) -> String { "\n\n```sh\n\(script)\n```\n\n" }

    @Test(arguments: ["On store:", "Sur store :", "All is in one volume. On `store.lab.example`:"])
    func twoWordsBeforeABlockNameItsMachine(words: String) throws {
        let text = words + sh("rm -f /tmp/a") + "Then look:" + sh("ssh store ls")
        #expect(try findings(text).filter { !$0.isNote } == [])
        #expect(try wild(text).typed() == ["store: rm -f /tmp/a", "ssh store ls"])
        #expect(try wild(words + sh("ssh store ls")).typed() == ["ssh store ls"])
    }

    @Test(arguments: [
        ("On `store.lab.example`, run:", "store"),
        ("Free the disk on file-safe.", "file-safe"), ("On web:", "store"),
    ])
    func aNameOfTheLabIsAPlace(words: String, machine: String) throws {
        let text = words + sh("rm -f /tmp/a")
        #expect(try findings(text).map(\.kind) == [.login])
        #expect(try findings(text).map(\.weight) == [.undrillable])
        #expect(try suggested(text).typed() == ["\(machine): rm -f /tmp/a"])
    }

    @Test(arguments: [
        "To avoid this error, start the service:", "To avoid running out of space:", "Then store the copy:",
        "It is described on the web.",
        "**Situation:** Accidental file deletion, corrupted volume\n\n**Recovery:**",
        "Symptoms: slow queries, full disk, high load", "It takes a\nwhile for the copy to arrive",
    ])
    func harmlessWordsGetNoFinding(words: String) throws {
        #expect(try findings(words + sh("ls")) == [])
    }

    @Test(arguments: [
        "sudo systemctl stop redis\nsudo cp /a /b\nsleep 2", "redis-cli save\nsystemctl restart redis",
        "docker compose up -d redis", "cd /srv\npodman start redis",
    ])
    func aBlockForAMachineHasOneFindingAndKeepsAllItsCommands(script: String) throws {
        #expect(try findings(sh(script)).map(\.kind) == [.login])
        let placed = try suggested(sh(script))
        #expect(try placed.isDrillable() && placed.typed() == script.lines.map { "store: \($0)" })
    }

    @Test func aMachineIsNoPlaceholder() throws {
        #expect(try findings(sh("ssh your-server uptime")).isEmpty)
        #expect(try !findings(sh("ssh store ls your-folder")).isEmpty)
    }

    @Test func noSuggestionSkipsACommandForLackOfItsProgram() throws {
        #expect(try suggested("On store:" + sh("borg extract a")).typed() == ["store: borg extract a"])
    }

    @Test(arguments: ["SSH to the server.", "Log in to store."])
    func oneRoundPlacesAllBlocks(words: String) throws {
        let placed = try suggested("\(words)\n\nFind the copy:\(sh("ls /a"))Put it back:\(sh("cp /a /b"))")
        #expect(try placed.isDrillable() && placed.typed() == ["store: ls /a", "store: cp /a /b"])
    }

    @Test(arguments: [
        "Then start it\n    %", "> Then\n> %", "- %", "| a | b |\n|-|-|\n| then | % |", "<p>%</p>",
    ])
    func aCommandInTheTextIsNamed(markup: String) throws {
        let command = "ssh store sudo systemctl start redis"
        let found = try findings(sh("ls") + markup.replacing("%", with: command))
        #expect(found.count { $0.isNote && $0.message.has(command) } == 1)
    }

    @Test(arguments: [
        ("ssh store cp /srv/BACKUP_NAME /b", 1), ("tar -xf DUMP_FILE.tar", 1),
        ("export A_B; env C_D=1 ls $A_B", 0),
    ])
    func anArgumentInCapitalsGetsANote(script: String, count: Int) throws {
        #expect(try findings(sh(script)).count { $0.kind == .placeholder && $0.isNote } == count)
    }

    @Test(arguments: [("- **full option**", "- **delta option**"), ("The quick way:", "The safe way:")])
    func twoOptionsAreAChoice(first: String, second: String) throws {
        let found = try findings(first + sh("ls /a") + second + sh("ls /b"))
        #expect(found.map(\.kind) == [.alternative] && found.map(\.weight) == [.undrillable])
    }

    @Test(arguments: [("//192.168.50.9/copies", true), ("nas:/copies", true), ("store:/copies", false)])
    func theServerOfAShareMustBeInTheLab(share: String, isUnknown: Bool) throws {
        #expect(
            try findings(sh("ssh store\nsudo mount \(share) /mnt")).map(\.kind)
                == (isUnknown ? [.unknownHost] : []))
    }

    @Test func aDrillWithoutARunbookOnlySwitchesMachinesOn() throws {
        let section = try wild(sh("ls")).runbook.section(
            titled: Runbook.noSection, drill: "PowerCut", case: "all")
        #expect(section.problems == [] && section.steps.map(\.manual?.action) == ["bring-back"])
    }
}
