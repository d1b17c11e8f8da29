import ArgumentParser
import DrillEngine
import DrillManifest
import DrillRunner

/// Runs drills without `swift test`.
struct Run: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Run drills and fidelity gates, and print their verdicts.",
        discussion: """
            Builds the lab if it is not in the cache. Then each case gets a freshly restored sandbox, and \
            writes the same evidence as `swift test`. Cases run in parallel as far as this host's resources \
            allow. A case that the provider does not support is listed as not run. With KEEP=1, the lab of a \
            case that did not pass is kept so that you can inspect it.

            --bad-night adds harder variants of each case, each with a verdict of its own: the backup runs \
            once more after the fault, the operator starts over after each step, or the fault comes again after \
            the recovery. --case can then name a single variant.

            Exits 0 when every case that ran passed or nothing is stale, 1 when a case did not pass, 2 when \
            no case could start.

            Examples:
              $ drillctl run VaultSeal --profile cluster
              $ drillctl run NodeKill --case pi2
              $ drillctl run Canary Idempotence
              $ drillctl run --stale
              $ drillctl run DatabaseDrop --bad-night --case 'found late'
            """)

    @Argument(help: "The drills and gates; all if none is named. `drillctl explain` lists them.") var drills:
        [String] =
            []
    @OptionGroup var cases: CaseChoice
    @Flag(help: "Only the first case of each drill.") var oneEach = false
    @Flag(help: "Only the drills that have not passed since their section was edited.") var stale = false
    @Flag(help: "Also run each case when it is found late, started over and struck twice.") var badNight =
        false
    @Option(
        help: ArgumentHelp(
            "Save what each case was judged by in this folder, for this project's own tests.",
            valueName: "folder",
            visibility: .hidden))
    var record: String?
    @OptionGroup var choice: ProfileChoice
    @OptionGroup var output: OutputChoice

    var selection: Selection {
        var selection = Selection(drills: drills, cases: cases.texts, isStale: stale, isOneEach: oneEach)
        selection.isBadNight = badNight
        return selection
    }

    func run() async throws {
        var environment = try choice.environmentForRun()
        environment.settings.recordings = record
        let runner = try Runner(selection, in: environment)
        if stale, runner.chosen.cases.isEmpty { return answer("no drill is stale, so none is run") }
        try await runner.check()
        let hasPassed = try await runner.passes()
        environment.leaveSpares([.ofDrills])
        if !hasPassed { throw ExitStatus.no }
    }
}

extension Runner {
    /// Runs all chosen cases, prints the verdicts and returns whether they passed; a failed build keeps its machines.
    func passes(stopsEarly: Bool = false) async throws -> Bool {
        let isClean = try await Interrupt.guarding("the run") {
            try await drillAll(stopsEarly: stopsEarly) { try await Supervisor.prepare($0) }.isEmpty
        }
        return try hasPassed(expectsAll: !stopsEarly) && isClean
    }

    /// Prints the verdicts and returns whether all passed; throws `ExitStatus.couldNot` if no case could begin.
    func hasPassed(expectsAll: Bool = true) throws -> Bool {
        let status = try conclude(expectsAll: expectsAll)
        Output.flush()
        guard status != .nothingRan else { throw ExitStatus.couldNot }
        return status == .passed
    }
}
