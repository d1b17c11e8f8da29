import Apply
import DrillEngine
public import DrillKit
import DrillManifest
import DrillRunner
import Evidence
import Foundation
public import Testing

/// Runs one case of the chosen profile in a freshly restored lab, and records its verdict as the test's result.
///
/// The body calls the drill's methods in their order. Verdict and journal are attached to the test and written to
/// `evidence/`. Any verdict but passed fails the test with the verdict's reason. A case that the provider cannot
/// represent is cancelled, and the run's evidence lists it as not run.
public func drill(
    _ one: DrillCase, sourceLocation: SourceLocation = #_sourceLocation,
    _ body: @Sendable (CaseRun, Scenario) async throws -> Void = { try await $0.play($1) }
) async throws {
    TestFront.begin()
    let runner = try TestFront.runner
    if runner.environment.skipping(one) == nil { try await runner.environment.judge([one]) }
    switch try await TestFront.lab(for: sourceLocation).run(one, body: body) {
    case .notRun(let skipped):
        try Test.cancel("\(skipped.words)", sourceLocation: sourceLocation)
    case .ran(let verdict, let evidence):
        try record(verdict, evidence, at: sourceLocation)
    }
}

/// Runs a fidelity gate of the chosen profile in a freshly restored lab, and records its verdict as the test's result.
public func check(_ gate: FidelityGate, sourceLocation: SourceLocation = #_sourceLocation) async throws {
    TestFront.begin()
    let (verdict, evidence) = try await TestFront.lab(for: sourceLocation).check(gate)
    try record(verdict, evidence, at: sourceLocation)
}

private func record(_ verdict: Verdict, _ evidence: EvidenceCase, at location: SourceLocation) throws {
    let ledger = evidence.folder.appending(path: CaseFiles.ledger)
    let ledgers = FileManager.default.fileExists(atPath: ledger.path) ? [ledger] : []
    for file in [evidence.verdictFile, evidence.journal.url] + ledgers {
        let name = (evidence.folder.pathComponents.suffix(2) + [file.lastPathComponent]).joined(
            separator: "-")
        Attachment.record(Array(try Data(contentsOf: file)), named: name)
    }
    if verdict.result != .passed {
        Issue.record(
            "\(verdict.drill) / \(verdict.case) \(verdict.result.rawValue): \(verdict.reason)",
            sourceLocation: location)
    }
}

extension FidelityGate {
    /// The chosen profile's gate of a name, as the argument of a test; none if the profile has no such gate.
    public static func named(_ name: String) throws -> [FidelityGate] {
        let gates = try TestFront.runner.environment.profile.gates.filter { $0.name == name }
        if gates.isEmpty { try TestFront.refuseEmpty(name) }
        return gates
    }
}

extension DrillCase {
    /// The cases of a drill in the chosen profile, as arguments of a test; none if the profile has no such drill.
    ///
    /// CASES narrows them down to those that it names, separated by semicolons. BAD_NIGHT=1 adds their variants.
    ///
    /// - Throws: `DrillError` if CASES names a case that does not exist, or `--filter` leaves nothing to drill.
    public static func of(_ drill: String) throws -> [DrillCase] {
        let cases = try TestFront.runner.chosen.cases.filter { $0.drill == drill }
        if cases.isEmpty { try TestFront.refuseEmpty(drill) }
        return try isLonghornChosen ? [] : cases
    }

    /// The cases of a drill, for a suite in `Longhorn`; none unless the Longhorn example is the chosen profile.
    package static func ofLonghorn(_ drill: String) throws -> [DrillCase] {
        guard try isLonghornChosen else { return [] }
        let cases = try TestFront.runner.chosen.cases.filter { $0.drill == drill }
        if cases.isEmpty { try TestFront.refuseEmpty(drill) }
        return cases
    }

    /// Whether the chosen cases are those of the Longhorn example.
    ///
    /// - Throws: `DrillError` if they are not, and `--filter` leaves nothing else to drill.
    package static func areOfLonghorn() throws -> Bool {
        if try isLonghornChosen { return true }
        try TestFront.refuseWithoutLonghorn()
        return false
    }

    private static var isLonghornChosen: Bool {
        get throws { try TestFront.runner.environment.checkout.isLonghornExample }
    }

    /// The cases of the chosen profile's drills, except for `drills`, which have suites of their own.
    ///
    /// CASES narrows them down, and so does the choice of `make drill`.
    public static func ofDrills(except drills: [String]) throws -> [DrillCase] {
        // `make drill` always runs this suite, so the run is concluded even if every other test is skipped.
        TestFront.begin()
        guard try !isLonghornChosen else { return [] }
        return try TestFront.runner.chosen.cases.filter { !drills.contains($0.drill) }
    }
}
