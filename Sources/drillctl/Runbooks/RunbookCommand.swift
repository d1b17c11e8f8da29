import ArgumentParser
import DrillKit
import Evidence
import Runbooks

/// Commands for runbooks.
struct RunbookCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "runbook", abstract: "Commands about runbooks.", subcommands: [Check.self])

    /// Checks which sections of a runbook can be drilled, without starting a machine.
    struct Check: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Tell which sections of a runbook can be drilled, and why not.",
            discussion: """
                Starts no machine and runs no step, so it is fit for any runbook, also one of prod, and it \
                needs no checkout. For each section it names, by line and with the fix: what would not be \
                played or would run in the wrong place, programs and hosts that the profile lacks, addresses \
                of prod, syntax errors, placeholders and variables without a value, and commands that never \
                end or need a person. docs/runbooks.md explains the settings that it asks for.

                Exits 0 when every section is drillable, 1 when one is not, 2 when a file cannot be read.

                Example:
                  $ drillctl runbook check ~/lab/CLUSTER_RECOVERY.md
                  $ drillctl runbook check --manifest ~/lab/profile.yml --suggest
                """)

        @Argument(help: "A Markdown file, or a YAML file with a `runbook` key. (default: the profile's own)")
        var path: String?
        @Option(
            help: ArgumentHelp("The profile that would play it. (default: the chosen one)", valueName: "name")
        )
        var profile: String?
        @Option(
            help: ArgumentHelp("That profile's profile.yml, if it is not in a checkout.", valueName: "path"))
        var manifest: String?
        @Option(help: ArgumentHelp("RECOVERY_MAP.md, if not the checkout's own.", valueName: "path"))
        var map: String?
        @Flag(help: "Print sections, steps and findings as JSON.") var json = false
        @Flag(help: "Print the manifest's lines that would settle the findings.") var suggest = false

        func validate() throws {
            if json, suggest {
                throw ValidationError("--json and --suggest print different things; choose one")
            }
        }

        func run() async throws {
            let input = try RunbookCheckInput(path: path, profile: profile, manifest: manifest, map: map)
            let judgement = try await input.judgement()
            let (sections, notChecked) = (judgement.sections, judgement.notChecked)
            if json {
                print(try RunbookReport.json(sections, notChecked: notChecked), terminator: "")
            } else if suggest {
                show(
                    Suggestions.yaml(for: sections, of: input.runbook)
                        + notChecked.map { "# \($0)\n" }.joined())
            } else {
                show(RunbookReport.text(sections) + notChecked.map { "\($0)\n" }.joined())
            }
            guard sections.contains(where: \.isDrillable), sections.allSatisfy(\.reasons.isEmpty) else {
                throw ExitStatus.no
            }
        }

        /// The runbook may be anybody's, so control characters, which a terminal would obey, are replaced by spaces.
        private func show(_ text: String) {
            let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
            print(lines.map { String($0).withoutControls }.joined(separator: "\n"), terminator: "")
        }
    }
}
