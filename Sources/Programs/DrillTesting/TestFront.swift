import DrillEngine
import DrillLab
import DrillManifest
import DrillRunner
import Evidence
import Foundation
import Machines
import Provisioning
import Synchronization
import Testing

/// The runner of `swift test`, whose suites call the cases one by one.
enum TestFront {
    private static let selection = Selection(ofTests: .current)
    private static let made = Result<Runner, any Error> {
        try Settings.current.checkSwitches()
        return try Runner(selection, in: DrillEnvironment(settings: .current.forRun()), as: .on(.verdicts))
    }

    /// The runner of this process.
    ///
    /// - Throws: `DrillError` if the profile cannot be read, or CASES names a case that does not exist.
    static var runner: Runner { get throws { try made.get() } }

    /// The lab of all cases.
    ///
    /// If it cannot be prepared, one case fails with the reason, and the others are cancelled.
    static func lab(for location: SourceLocation) async throws -> DrillFixture {
        do {
            return try await runner.lab()
        } catch  where hasNoLab.exchange(true, ordering: .relaxed) {
            try Test.cancel("there is no lab; the case that has failed says why", sourceLocation: location)
        }
    }

    private static let hasNoLab = Atomic(false)

    /// Shows progress, ends the labs on Ctrl-C, and concludes when the process exits; further calls do nothing.
    static func begin() { _ = hasBegun }

    private static let hasBegun: Bool = {
        Reporter.shared.showCases()
        Interruption.watch()
        announceAll()
        // Swift Testing has no call for the end of a run.
        return atexit { TestFront.conclude() } == 0
    }()

    /// Announces what `swift test` will run if no option narrows it down, because that run takes long.
    private static func announceAll() {
        let choosing = ["--filter", "--skip=", "--list-tests"]
        guard
            !CommandLine.arguments.contains(where: {
                $0 == "--skip" || choosing.contains(where: $0.hasPrefix)
            }),
            Settings.current.cases == nil, let runner = try? runner
        else { return }
        let environment = runner.environment
        let cases = runner.chosen.cases.filter { environment.skipping($0) == nil }
        guard let first = cases.first else { return }
        let minutes = cases.count * (environment.provider.slowdown > 1 ? 10 : 2)
        Reporter.shared.tell(
            "this drills all \(cases.count) cases of profile \(environment.profile.name) on "
                + "\(environment.provider.name). On two cores, that takes about \(minutes) min.")
        Reporter.shared.tell(
            "to choose less, press Ctrl-C and run `swift test --filter \(first.drill)`. DRILL_PROFILE chooses another lab."
        )
    }

    /// Prints the verdicts, and fails the process unless all have passed.
    ///
    /// A skipped test is noticed only under `make drill`, since only that command says which suites it has chosen.
    private static func conclude() {
        let isByMake = Settings.current.chosenByMake != nil
        guard isByMake || CurrentRun.on(.verdicts).folders != nil else { return }
        var status = Runner.Status.nothingRan
        do { status = try runner.conclude(expectsAll: isByMake) } catch { Reporter.shared.tell("\(error)") }
        _ = fflush(nil)
        if status != .nothingRan { try? runner.environment.leaveSpares([.ofDrills]) }
        Snapshot.remove()
        if status != .passed { _exit(status.rawValue) }
    }

    /// `swift test` passes when a suite has no case, so a `--filter` that leaves no drill anything to do is an error.
    ///
    /// - Parameter suite: A drill or a fidelity gate that has no case to run.
    static func refuseEmpty(_ suite: String) throws {
        let environment = try runner.environment
        let project = environment.checkout
        try selection.refuseEmpty(
            suite, filters: filters, of: environment.profile, prefix: project.prefixOfDrillSuites
        ) {
            let clone = project.isLonghornExample ? (try? Checkout()) ?? project : project
            return clone.profileNames.compactMap {
                try? clone.profile(named: $0, as: Settings(variables: [:]))
            }
        }
    }

    /// Throws if `--filter` leaves only suites in `Longhorn` while another profile is chosen.
    static func refuseWithoutLonghorn() throws {
        let profile = try runner.environment.profile
        // This ignores CASES. If that leaves nothing to drill, the profile's own suites say so.
        guard try Selection().isEmptied(by: filters, of: profile) else { return }
        throw DrillError.noLonghorn(in: profile)
    }

    private static var filters: [String] {
        let arguments = CommandLine.arguments
        return zip(arguments, arguments.dropFirst()).compactMap { before, word in
            before == "--filter"
                ? word : word.hasPrefix("--filter=") ? String(word.dropFirst("--filter=".count)) : nil
        }
    }
}
