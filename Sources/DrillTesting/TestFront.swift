import DrillKit
import DrillRunner
import Evidence
import Foundation

/// The runner of `swift test`, whose suites call the cases one by one.
enum TestFront {
    private static let selection = Selection(ofTests: .current)
    private static let made = Result {
        try Runner(selection, in: DrillEnvironment(settings: .current), as: .on(.verdicts))
    }

    /// The runner of this process.
    ///
    /// - Throws: `DrillError` if the profile cannot be read, or CASES names a case that does not exist.
    static var runner: Runner { get throws { try made.get() } }

    /// Shows progress, ends the labs on Ctrl-C, and concludes when the process exits; further calls do nothing.
    static func begin() { _ = hasBegun }

    private static let hasBegun: Bool = {
        Reporter.shared.showCases()
        Interruption.watch()
        // Swift Testing has no call for the end of a run.
        return atexit { TestFront.conclude() } == 0
    }()

    /// Prints the verdicts, and fails the process unless all have passed.
    ///
    /// Only `make drill` says which suites it has chosen, so only there a test that was skipped can be noticed.
    private static func conclude() {
        let isByMake = Settings.current.chosenByMake != nil
        guard isByMake || CurrentRun.on(.verdicts).folders != nil else { return }
        var status = Runner.Status.nothingRan
        do { status = try runner.conclude(expectsAll: isByMake) } catch { Reporter.shared.tell("\(error)") }
        _ = fflush(nil)
        if status != .passed { _exit(status.rawValue) }
    }

    /// `swift test` passes when a suite has no case, so a `--filter` that leaves no drill anything to do is an error.
    ///
    /// - Parameter suite: A drill or a fidelity gate that has no case to run.
    static func refuseEmpty(_ suite: String) throws {
        let (arguments, environment) = (CommandLine.arguments, try runner.environment)
        let filters = zip(arguments, arguments.dropFirst()).compactMap { before, word in
            before == "--filter"
                ? word : word.hasPrefix("--filter=") ? String(word.dropFirst("--filter=".count)) : nil
        }
        try selection.refuseEmpty(suite, filters: filters, of: environment.profile) {
            environment.checkout.profileNames.compactMap {
                try? environment.checkout.profile(named: $0, environment: [:])
            }
        }
    }
}
