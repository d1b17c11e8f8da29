public import DrillKit
import Evidence
import Foundation
public import Testing

/// The profile of this process, with its checkpoint; the first case that needs it prepares it for all.
private let fixture = Once<DrillFixture>()

/// Runs one case of the chosen profile in a freshly restored lab, and records its verdict as the test's result.
///
/// The body calls the drill's methods in their order. Verdict and journal are attached to the test and written to
/// `evidence/`. Any verdict but passed fails the test with the verdict's reason. A case that the provider cannot
/// represent is cancelled, and the run's evidence lists it as not run.
public func drill(
    _ one: DrillCase, sourceLocation: SourceLocation = #_sourceLocation,
    _ body: @Sendable (CaseRun, Scenario) async throws -> Void = { try await $0.play($1) }
) async throws {
    Interruption.watch()
    let environment = try DrillEnvironment()
    if environment.skipping(one) == nil { try await environment.judge([one]) }
    let prepared = try await fixture.value { try await environment.prepare() }
    switch try await prepared.run(one, body: body) {
    case .notRun(let skipped):
        try Test.cancel(
            "not run by this provider; run it with: \(skipped.command)", sourceLocation: sourceLocation)
    case .ran(let verdict, let evidence):
        try record(verdict, evidence, at: sourceLocation)
    }
}

/// Runs a fidelity gate of the chosen profile in a freshly restored lab, and records its verdict as the test's result.
public func check(_ gate: FidelityGate, sourceLocation: SourceLocation = #_sourceLocation) async throws {
    Interruption.watch()
    let (verdict, evidence) = try await fixture.value { try await DrillEnvironment().prepare() }.run(gate)
    try record(verdict, evidence, at: sourceLocation)
}

private func record(_ verdict: Verdict, _ evidence: EvidenceCase, at location: SourceLocation) throws {
    try attach(evidence)
    if verdict.result != .passed {
        Issue.record("\(verdict.result.rawValue): \(verdict.reason)", sourceLocation: location)
    }
}

extension FidelityGate {
    /// The chosen profile's gate of a name, as the argument of a test; none if the profile has no such gate.
    public static func named(_ name: String) throws -> [FidelityGate] {
        let checkout = try Checkout()
        let gates = try checkout.profile(named: checkout.chosenProfile()).gates.filter { $0.name == name }
        if gates.isEmpty { try EmptyFilter.check(name, in: checkout) }
        return gates
    }
}

extension DrillCase {
    /// The cases of a drill in the chosen profile, as arguments of a test; none if the profile has no such drill.
    ///
    /// CASES narrows them down to those that it names, separated by semicolons.
    ///
    /// - Throws: `DrillError` if CASES names a case that does not exist, or `--filter` leaves nothing to drill.
    public static func of(_ drill: String) throws -> [DrillCase] {
        let cases = try chosen().filter { $0.drill == drill }
        if cases.isEmpty { try EmptyFilter.check(drill, in: Checkout()) }
        return cases
    }

    /// The cases of all drills of the chosen profile but these, which have suites of their own.
    ///
    /// CASES narrows them down as well, and so does DRILL_OTHERS, in which `make drill` names the drills that it means.
    public static func ofDrills(except drills: [String]) throws -> [DrillCase] {
        let meant = CaseSelection.names(in: ProcessInfo.processInfo.environment["DRILL_OTHERS"] ?? "")
        return try chosen().filter {
            !drills.contains($0.drill) && (meant.isEmpty || meant.contains($0.drill))
        }
    }

    private static func chosen() throws -> [DrillCase] {
        let checkout = try Checkout()
        let names = CaseSelection.names(in: ProcessInfo.processInfo.environment["CASES"] ?? "")
        return try checkout.profile(named: checkout.chosenProfile()).drills.flatMap(\.cases).filter {
            names.isEmpty || names.contains($0.name)
        }
    }
}
