package import Basics
public import Boundary
import DrillManifest
public import Evidence
public import Machines
public import Operator

/// A restored lab, as far as a drill needs to know it.
///
/// None of this recovers it: only the runbook does.
public protocol SystemUnderTest: Sendable {
    /// The machines that it runs on.
    var sandbox: Sandbox { get }
    /// The stores that clients write to throughout a case.
    var stores: Stores { get }
    /// What a person can do at its machines.
    var manualSteps: ManualSteps { get }

    /// Lays out the operator's files, tools and variables.
    ///
    /// - Parameter isDrilled: Whether a drill uses them, and so must not see files that no commit has.
    func operatorRoot(isDrilled: Bool) throws -> OperatorRoot
    /// What happens to this lab in a case.
    func scenario(of one: DrillCase) throws -> Scenario
    /// Waits until the lab is healthy, redundancy included.
    ///
    /// - Returns: What was seen, by part.
    /// - Throws: `WaitError` or ``Unhealthy`` with everything that is not.
    func becomesHealthy(within timeout: Duration) async throws -> [String: String]
    /// How the lab looks from outside right now, for a person.
    func status() async -> String
    /// Records what a recovery must leave as it is.
    func baseline() async throws -> any Baseline
    /// Does what a person does by hand, such as switching a machine on.
    func perform(_ step: ManualAction) async throws -> ManualActionReport
    /// The end of each machine's log, and any other log that may explain a case that did not pass.
    func lastLogs() async -> [JournalEntry.Logged]
}

extension SystemUnderTest {
    /// Does a step at the machines; a lab that has an off-site box brings its own implementation.
    public func perform(_ step: ManualAction) async throws -> ManualActionReport {
        guard let report = try await manualSteps.perform(step) else {
            throw DrillError("`\(step.rawValue)` needs an off-site box, which this profile does not have")
        }
        return report
    }
}

/// The parts of a lab that a recovery must leave as they were.
///
/// It is recorded once in a run, because all sandboxes of a run come from one checkpoint.
public protocol Baseline: Sendable {
    /// What is different now in a sandbox, in words; nil if nothing is.
    func change(in sandbox: Sandbox) async throws -> String?
}

/// Everything that kept a lab from being healthy.
public struct Unhealthy: Error, Explained, CustomStringConvertible {
    /// All of it, in one line.
    public let description: String
    /// The names of the failed checks: for a manifest, the probes' names.
    let names: [String]
    package let explanation: Explanation

    /// Makes the error from one line for each part.
    public init(_ parts: [String]) {
        explanation = Explanation(parts)
        description = explanation.sentence
        names = parts.map { String($0.prefix { $0 != ":" }) }
    }
}
