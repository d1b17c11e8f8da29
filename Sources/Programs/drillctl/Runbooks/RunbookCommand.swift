import ArgumentParser
import DrillEngine
import DrillManifest
import DrillRunner
import Evidence
import Runbooks

/// Commands for runbooks.
struct RunbookCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "runbook", abstract: "Commands about runbooks.", subcommands: [Check.self])

    /// Checks which sections of a runbook can be drilled, without starting a machine.
    struct Check: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show what a drill would do with a runbook, and any problem that prevents a drill.",
            discussion: """
                Starts no machine and runs no step, so it is safe for any runbook, including prod's. It \
                needs no checkout. For each section it prints the plan: each step with its line and where it \
                will be typed, what will not be run, and the findings, each with its fix. docs/reference/runbooks.md \
                explains the settings that it asks for.

                Without a file it checks the section of every drill; with a Markdown file, every section in \
                it; with a YAML file that has `sections`, the sections that drills test.

                Exits 0 when all of those are drillable, 1 when one is not, 2 when a file cannot be read.

                Example:
                  $ drillctl runbook check ~/lab/CLUSTER_RECOVERY.md
                  $ drillctl runbook check --manifest ~/lab/profile.yml --suggest
                """)

        @Argument(help: "A Markdown file, or a YAML file with a `runbook` key. (default: the profile's own)")
        var path: String?
        @Option(
            help: ArgumentHelp("The profile that would run it. (default: the chosen one)", valueName: "name")
        )
        var profile: String?
        @Option(
            help: ArgumentHelp("That profile's profile.yml, if it is not in a checkout.", valueName: "path"))
        var manifest: String?
        @Option(
            help: ArgumentHelp(
                "The path of RECOVERY_MAP.md. By default the checkout's own.", valueName: "path"))
        var map: String?
        @Flag(help: "Print sections, steps and findings as JSON.") var json = false
        @Flag(help: "Print the manifest lines that would fix the findings.") var suggest = false

        func validate() throws {
            if json, suggest {
                throw ValidationError("--json and --suggest print different things; choose one")
            }
        }

        func run() async throws {
            let input = try RunbookCheckInput(path: path, profile: profile, manifest: manifest, map: map)
            let judgement = try await input.judgement()
            let answer = CheckAnswer(judgement.sections, to: input.question, rows: input.rows ?? [])
            let notChecked = judgement.notChecked
            if json {
                print(
                    try RunbookReport.json(answer.sections, notChecked: answer.asides + notChecked),
                    terminator: "")
            } else if suggest {
                show(
                    Suggestions.yaml(for: answer.sections, of: input.runbook)
                        + (unchecked(answer, of: input) + notChecked).map { "# \($0)\n" }.joined())
            } else {
                show(
                    RunbookReport.text(answer.sections)
                        + (answer.asides + notChecked).map { "\($0)\n" }.joined())
            }
            if !answer.isYes { throw ExitStatus.no }
        }

        /// Says how to get the settings of the sections that no drill tests yet.
        private func unchecked(_ answer: CheckAnswer, of input: RunbookCheckInput) -> [String] {
            guard input.question == .everyDrill, !answer.asides.isEmpty else { return [] }
            let file = (try? Checkout())?.pathFromHere(to: input.runbook.path) ?? input.runbook.path
            return answer.asides + ["to check those too, give this command the file \(file)"]
        }

        /// Prints text with control characters replaced by spaces, since the runbook is untrusted and a terminal obeys them.
        private func show(_ text: String) {
            let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
            print(lines.map { String($0).withoutControls }.joined(separator: "\n"), terminator: "")
        }
    }
}
