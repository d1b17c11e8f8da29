import ArgumentParser

/// The commands of daily use, which `drillctl --help` shows.
///
/// It never runs; ``Drillctl`` has all commands.
struct Overview: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "drillctl", abstract: Drillctl.configuration.abstract,
        discussion: """
            It does three jobs:
              drillctl run     Drill a recovery: break the lab, and follow your runbook.
              drillctl apply   Rehearse a change: see what it would do to production.
              drillctl gate    Run the gate: accept a change only if its drills passed.

            To begin, run setup, init and up in the git repository of your lab. Then run init again, which drafts \
            the drills.

            These are the most common commands. `drillctl --help-hidden` lists all commands and the exit \
            statuses.
            """, version: Drillctl.configuration.version,
        groupedSubcommands: [
            CommandGroup(
                name: "Main",
                subcommands: [
                    Run.self, ApplyCommand.self, OperatorsGate.self, GameDayCommand.self, ReportCommand.self,
                ]),
            CommandGroup(name: "Set-up", subcommands: [Setup.self, Init.self, Validate.self]),
            CommandGroup(
                name: "Lab", subcommands: [Up.self, SSH.self, Shell.self, WatchCommand.self, Down.self]),
        ])

    static func isAsked(by arguments: [String]) -> Bool {
        [[], ["--help"], ["-h"], ["help"]].contains(arguments)
    }
}
