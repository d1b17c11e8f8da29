import DrillKit
import Foundation

/// `swift test` passes when a suite has no case, so a `--filter` that leaves no drill anything to do must be an error.
enum EmptyFilter {
    /// Throws if this process has a filter, and that selects no suite which has cases in the profile.
    ///
    /// - Parameter suite: A drill or a fidelity gate that has no case to run.
    static func check(_ suite: String, in checkout: Checkout) throws {
        let profile = try checkout.profile(named: checkout.chosenProfile())
        let texts = CaseSelection.names(in: ProcessInfo.processInfo.environment["CASES"] ?? "")
        let others = checkout.profileNames.compactMap { try? checkout.profile(named: $0, environment: [:]) }
        try CaseSelection.refuseEmpty(
            suite, filters: filters(in: CommandLine.arguments), cases: texts, of: profile, among: others)
    }

    private static func filters(in arguments: [String]) -> [String] {
        zip(arguments, arguments.dropFirst()).compactMap { before, word in
            before == "--filter"
                ? word : word.hasPrefix("--filter=") ? String(word.dropFirst("--filter=".count)) : nil
        }
    }
}
