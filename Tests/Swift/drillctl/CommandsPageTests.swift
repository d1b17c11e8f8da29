import ArgumentParser
import Testing

@testable import drillctl

/// Generates docs/reference/commands.md from the help; GOLDEN=write saves it.
struct CommandsPageTests {
    /// The help of a command that has no subcommands.
    private struct Help {
        let name: String
        let abstract: String
        /// What the discussion says about exit statuses.
        let exits: Substring?
        /// The usage, with the arguments.
        let usage: String
        let options: [Substring]

        init(of command: any ParsableCommand.Type, named name: String) {
            self.name = name
            #expect(
                command.configuration.discussion.contains("Example"), "the help of \(name) has no example")
            abstract = command.configuration.abstract
            let parts = Drillctl.helpMessage(for: command, columns: 110).split(separator: "\n\nOPTIONS:\n")
            exits = command.configuration.discussion.firstMatch(of: /Exits .*/)?.0
            usage = String(parts[0].split(separator: "\nUSAGE: ")[1])
            options = parts[1].matches(of: /\ {2}-.*(\n {3}.*)*/).map(\.0)
        }

        var link: String { "[`\(name)`](#drillctl-\(name.replacing(" ", with: "-")))" }

        func section(without common: [Substring]) -> String {
            let own = options.filter { !common.contains($0) }.joined(separator: "\n")
            let optionsPart = own.isEmpty ? "" : "\n\n\(own)"
            // The usage need not repeat the options that follow it.
            let usage = usage.replacing(/\ \[(--[a-z0-9-]+)(?:<[^>]*>|[^\]])*\]/) {
                own.contains("\($0.1) ") ? "" : $0.0
            }
            let sentences = abstract + (exits.map { "\n\($0)" } ?? "")
            return "## drillctl \(name)\n\n\(sentences)\n\n```text\n\(usage)\(optionsPart)\n```"
        }
    }

    private func helps(of commands: [any ParsableCommand.Type], below parent: String = "") -> [Help] {
        commands.filter { $0.configuration.shouldDisplay }.flatMap { command in
            let name = parent + command._commandName
            let inner = command.configuration.subcommands
            return inner.isEmpty ? [Help(of: command, named: name)] : helps(of: inner, below: "\(name) ")
        }
    }

    @Test func `the manual has each command as its help describes it`() throws {
        let groups = Drillctl.configuration.groupedSubcommands
            .map { (name: $0.name, helps: helps(of: $0.subcommands)) }.filter { !$0.helps.isEmpty }
        let all = groups.flatMap(\.helps)
        for help in all {
            let text = help.section(without: [])
            #expect(text.count { $0 == "[" } == text.count { $0 == "]" }, "\(text)")
        }
        let common = Dictionary(grouping: all.flatMap(\.options)) { $0 }.filter { $0.value.count >= 4 }.keys
            .sorted()
        let rows = groups.map { "| \($0.name) | \($0.helps.map(\.link).joined(separator: ", ")) |" }
        let page = """
            # Commands

            This page is generated from the help. `drillctl COMMAND --help` explains more, with examples.
            [Another page](running.md) has `make` and the variables.

            | group | commands |
            |---|---|
            \(rows.joined(separator: "\n"))

            ## Exit statuses

            These hold for all commands. Some commands say below what a status means for them.

            ```text
            \(Drillctl.configuration.discussion)
            ```

            ## Common options

            Several commands have these options, so they are explained only here.

            ```text
            \(common.joined(separator: "\n"))
            ```

            \(all.map { $0.section(without: common) }.joined(separator: "\n\n"))

            """
        try expectGolden(page, inFile: "docs/reference/commands.md")
    }
}
