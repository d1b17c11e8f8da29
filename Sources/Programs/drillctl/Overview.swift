import ArgumentParser

/// The commands of daily use, which `drillctl --help` shows.
///
/// It never runs; ``Drillctl`` has all commands.
struct Overview: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "drillctl", abstract: Drillctl.configuration.abstract,
        discussion: """
            A drill restores a sandbox of your lab, injects a real fault, follows your runbook, and checks what was \
            lost. To begin, run setup, init and up in the git repository of your lab. Then run init again, which \
            drafts the drills, and start them with run.

            These are the most common commands. `drillctl --help-hidden` lists all commands and the exit \
            statuses.
            """, version: Drillctl.configuration.version,
        groupedSubcommands: [
            CommandGroup(name: "First", subcommands: [Setup.self, Init.self, Validate.self]),
            CommandGroup(
                name: "Drill",
                subcommands: [Run.self, ReportCommand.self, OperatorsGate.self, GameDayCommand.self]),
            CommandGroup(
                name: "Lab", subcommands: [Up.self, SSH.self, Shell.self, WatchCommand.self, Down.self]),
        ])

    static func isAsked(by arguments: [String]) -> Bool {
        [[], ["--help"], ["-h"], ["help"]].contains(arguments)
    }
}
