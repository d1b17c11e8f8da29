import Foundation

/// What the operator has asked of this process; docs/reference/running.md explains each variable.
///
/// A command starts from ``current`` and overrides it with its flags. An empty variable counts as not set.
package struct Settings: Sendable {
    /// The settings in this process's environment.
    package static let current = Settings(variables: ProcessInfo.processInfo.environment)

    /// All environment variables, for code that looks up its own folders and keys.
    package let variables: [String: String]
    /// The project in a run's ``Snapshot``; nil to find it from the current folder, and to read it as it is now.
    package var project: Checkout?
    /// The profile; nil for the one that the project has remembered.
    package var profile: String?
    /// The provider; nil for the profile's own.
    package var provider: String?
    /// The runbook that is drilled in place of the profile's own.
    package let runbook: String?
    /// Whether a lab is kept running after its case did not pass.
    package var holdsFailedLabs: Bool
    /// The game day that runs belong to.
    package var gameDay: String?
    /// The folder that gets a recording of each case, for the tests of the judges.
    package var recordings: String?
    /// Whether this process runs in CI, where nobody can look at machines that are kept.
    package let isCI: Bool
    /// Whether a command takes a spare lab, and leaves one running for the next command.
    package var usesSpares: Bool
    /// Whether a terminal may be coloured (no-color.org).
    package let allowsColor: Bool

    /// FILTER, CASES and STALE choose drills for `make`; `drillctl` has flags for that.
    package let filter: String?
    package let cases: String?
    package let stale: String?
    /// Whether BAD_NIGHT adds the variants of each case.
    package let isBadNight: Bool
    /// The drills that `make drill` has chosen, which it hands to `swift test`.
    package let chosenByMake: String?
    /// The file that gets the progress of `swift test`.
    package let progressFile: String?
    /// The file that gets the run's name, for the calling script, since `latest` may soon point to another run.
    package let runNote: String?

    package init(variables: [String: String]) {
        func value(_ name: String) -> String? { variables[name].flatMap { $0.isEmpty ? nil : $0 } }
        self.variables = variables
        profile = value("DRILL_PROFILE")
        provider = value("DRILL_PROVIDER")
        runbook = value("CLUSTER_RECOVERY")
        holdsFailedLabs = value("KEEP") == "1"
        isCI = !["0", "false"].contains(value("CI")?.lowercased() ?? "0")
        usesSpares = value("DRILL_SPARE").map { $0 == "1" } ?? (!isCI && Self.hasTerminal)
        allowsColor = value("NO_COLOR") == nil
        filter = value("FILTER")
        cases = value("CASES")
        stale = value("STALE")
        isBadNight = value("BAD_NIGHT") == "1"
        chosenByMake = value("DRILL_OTHERS")
        progressFile = value("DRILL_PROGRESS")
        runNote = value("DRILL_RUN_NOTE")
    }

    /// Whether a terminal has started this process, even if its output goes into a pipe, as under `swift test`.
    private static let hasTerminal = FileHandle(forWritingAtPath: "/dev/tty") != nil

    /// These settings, overridden by the options `--profile` and `--provider`.
    package func with(profile: String?, provider: String?) -> Settings {
        var settings = self
        settings.profile = profile ?? self.profile
        settings.provider = provider.map { $0.isEmpty ? nil : $0 } ?? self.provider
        return settings
    }
}
