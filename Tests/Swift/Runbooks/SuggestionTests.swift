import Testing

@testable import Runbooks

/// `--suggest` answers each finding, and never with a command that the text forbids.
@Suite struct SuggestionTests {
    private static let step = "```sh\ndate\n```\n\n"

    private func suggested(_ wild: Wild) throws -> String {
        Suggestions.yaml(for: try wild.checked(), of: wild.runbook)
    }

    @Test(arguments: [
        "Never run `vault operator init` here.", "Do not `vault operator init` it.",
        "`vault operator init` must never be used.", "Wait, and avoid a new `vault operator init`.",
        "Run `vault status -format=json` instead of `vault operator init`.",
        "Ne lancez jamais `vault operator init`.",
        "Never do any of these:\n\n- `vault operator init`\n- `rm -rf /srv/vault`",
        "### What not to do\n\n1. `vault operator init`",
        "Never run this:\nvault operator init", "Do not:\n\nvault operator init",
        "vault operator init\n\nNever run the command above.",
        "Never run this:\n\n```\nvault operator init\nfrobnicate --all\n```",
        "```\n# Do not run this!\nvault operator init\nfrobnicate --all\n```",
        "Never run this:\n\n```\nWIPE ALL\n```",
        "Never run this:\n\n```sh\n#!/bin/sh\nvault operator init\n```",
        "Do not `vault operator init`.\n\nIt is slow.\n\nNew keys come from `vault operator init -key-shares=5`.",
    ])
    func `a forbidden command is named, and never offered`(text: String) throws {
        let wild = try Wild(Self.step + text, Wild.wide)
        let messages = try wild.checked().flatMap(\.findings).map(\.message)
        #expect(messages.contains { $0.has("warns against") }, "\(messages)")
        #expect(try (messages + [suggested(wild)]).filter { $0.has("run: always") } == [])
        #expect(wild.runbook.sections.flatMap(wild.runbook.rulesForCommandsInText) == [])
    }

    @Test(arguments: [
        "Run `vault operator unseal`.", "If it does not start, run `vault operator unseal`.",
        "Do not forget to run `vault operator unseal`.", "Run `vault operator unseal`. Do not interrupt it.",
        "To avoid an outage, run `vault operator unseal`.", "The pods do not start:\nvault operator unseal",
        "Never run `vault operator init`.\n\nRun `vault operator unseal`.",
    ])
    func `any other command is offered`(text: String) throws {
        #expect(try suggested(Wild(Self.step + text, Wild.wide)).ranges(of: "run: always}").count == 1)
    }

    @Test(arguments: [
        "1. [HUMAN] Tell the team.", "1. [HUMAN] Look at it:\n\n   ```sh\n   uptime\n   ```",
        "```sh\nuptime\n\n# A new disk goes in.\n\nuptime -p\n```",
    ])
    func `the suggestion for a manual step resolves it`(text: String) throws {
        let rule = try #require(try suggested(Wild(Self.step + text)).firstMatch(of: /- (\{.*\})/)).1
        let section = try Wild(Self.step + text, "steps: [\(rule)]").checked()[0]
        #expect(section.isDrillable && !section.isPartial && section.steps.contains { $0.manual != nil })
    }

    @Test func `a finding without a setting is listed with its fix`() throws {
        let text = try suggested(Wild(Self.step + "1. [AGENT] Restore it."))
        #expect(text.has("\n# R.md:7: the [AGENT] item has no shell block"), "\(text)")
        #expect(try suggested(Wild(Self.step)) == "# No setting is missing.\n")
    }
}
