import ArgumentParser
import DrillEngine
import DrillLab
import DrillManifest

/// The options `--profile` and `--provider`, for every command that needs a profile's lab.
struct ProfileChoice: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The profile: a folder in drills/ or Fixtures/. By default DRILL_PROFILE, else the one set by `drillctl use`, else the first in drills/, else cluster.",
            valueName: "name"))
    var profile: String?

    @Option(
        help: ArgumentHelp(
            "How to run the machines: containers or qemu. By default DRILL_PROVIDER, else the profile's own.",
            valueName: "name"))
    var provider: String?

    /// The settings from the environment variables, overridden by these options.
    var settings: Settings { .current.with(profile: profile, provider: provider) }

    /// The chosen profile on the chosen provider.
    func environment(say: @escaping @Sendable (String) -> Void = DrillEnvironment.announce) throws
        -> DrillEnvironment
    {
        try DrillEnvironment(settings: settings, say: say)
    }

    /// The same for a command that writes verdicts, which later edits must not reach.
    func environmentForRun() throws -> DrillEnvironment { try DrillEnvironment(settings: settings.forRun()) }

    /// The chosen profile alone, for commands that start no machine.
    func load() throws -> Profile {
        let (project, name) = try Checkout.chosen(by: settings)
        return try project.profile(named: name, as: settings)
    }
}

/// The options `--verbose` and `--quiet`, for every command that runs cases; they take effect when they are parsed.
struct OutputChoice: ParsableArguments {
    @Flag(name: .shortAndLong, help: "Keep every line of progress, and show what each step prints.")
    var verbose = false
    @Flag(name: .shortAndLong, help: "Print only errors and the result.") var quiet = false

    func validate() throws {
        guard !(verbose && quiet) else { throw ValidationError("--verbose cannot be used with --quiet.") }
        Reporter.shared.showCases(verbose ? .verbose : quiet ? .quiet : .normal)
    }
}

/// The option `--case`, for every command that drills some cases.
struct CaseChoice: ParsableArguments {
    @Option(
        name: .customLong("case"),
        help: ArgumentHelp(
            "Only the case with this name or, if there is none, the cases whose names contain it. May be repeated.",
            valueName: "text"))
    var texts: [String] = []
}

/// The option `--sandbox`, for every command that enters a sandbox.
struct SandboxChoice: ParsableArguments {
    @Option(help: ArgumentHelp("The sandbox to use, if several are open.", valueName: "id"))
    var sandbox: String?
}
