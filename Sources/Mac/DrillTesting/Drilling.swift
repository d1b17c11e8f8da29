package import DrillKit
package import Testing

/// Records what has become of a case in the VM, where the same test runs with this body.
package func drill(
    _ one: DrillCase, sourceLocation: SourceLocation = #_sourceLocation,
    _ body: @Sendable (any CaseRun, any Scenario) async throws -> Void = { _, _ in }
) async throws {
    try await record(at: sourceLocation) { $0.belongs(to: one) }
}

/// Records what has become of a fidelity gate in the VM.
package func check(_ gate: FidelityGate, sourceLocation: SourceLocation = #_sourceLocation) async throws {
    try await record(at: sourceLocation) { $0.drill == gate.name }
}

private func record(at location: SourceLocation, where isOwn: (CaseResult) -> Bool) async throws {
    let run = await RunInVM.shared.value
    if let problem = run.takeProblem() {
        Issue.record("\(problem)", sourceLocation: location)
        return
    }
    let results = run.results.filter(isOwn)
    for result in results where result.outcome == .notPassed {
        Issue.record("\(result.drill) / \(result.name): \(result.diagnosis)", sourceLocation: location)
    }
    guard results.allSatisfy({ $0.outcome == .notRun }) else { return }
    guard let reason = results.first?.diagnosis ?? run.reasonForMissingCases else {
        throw Problem(
            "the VM has no such case; `drillctl map check` compares RECOVERY_MAP.md with the profile")
    }
    try Test.cancel("\(reason)", sourceLocation: location)
}

extension DrillCase {
    /// The cases of a drill in the chosen profile, as arguments of a test.
    package static func of(_ drill: String) throws -> [DrillCase] {
        let cases = try ChosenProfile.current.cases().filter { $0.drill == drill }
        if cases.isEmpty { try ChosenProfile.current.refuseIfAskedFor(drill) }
        guard !ChosenProfile.current.isLonghorn else { return [] }
        RunInVM.select(cases)
        return cases
    }

    /// The same for a suite in `Longhorn`.
    ///
    /// These suites get all cases of that example, and none of another profile.
    package static func ofLonghorn(_ drill: String) throws -> [DrillCase] {
        guard ChosenProfile.current.isLonghorn else { return [] }
        let cases = try ChosenProfile.current.cases().filter { $0.drill == drill }
        RunInVM.select(cases)
        return cases
    }

    /// Whether that example is chosen; throws if it is not, and `--filter` leaves nothing else to drill.
    package static func areOfLonghorn() throws -> Bool {
        if ChosenProfile.current.isLonghorn { return true }
        try ChosenProfile.current.refuseIfAskedFor(
            "Longhorn", advice: "drillctl use \(ChosenProfile.longhorn)")
        return false
    }

    /// The cases of all drills of the chosen profile but these, which have suites of their own.
    package static func ofDrills(except drills: [String]) throws -> [DrillCase] {
        guard !ChosenProfile.current.isLonghorn else { return [] }
        let cases = try ChosenProfile.current.cases().filter { !drills.contains($0.drill) }
        RunInVM.select(cases)
        return cases
    }
}

extension FidelityGate {
    /// The chosen profile's gate of a name, as the argument of a test; none if the profile has no such gate.
    package static func named(_ name: String) throws -> [FidelityGate] {
        guard ChosenProfile.current.gates.contains(name) else {
            try ChosenProfile.current.refuseIfAskedFor(name)
            return []
        }
        RunInVM.select(gate: name)
        return [FidelityGate(name: name)]
    }
}

/// Why the drills cannot run, and what to do next.
struct Problem: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}
