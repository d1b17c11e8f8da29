package import Basics
public import Boundary
import DrillManifest
public import Evidence
public import Machines
public import Operator

/// The interface through which a drill uses a restored lab.
///
/// No method here recovers the lab: only the runbook does.
public protocol SystemUnderTest: Sendable {
    /// The machines that it runs on.
    var sandbox: Sandbox { get }
    /// The stores that clients write to throughout a case.
    var stores: Stores { get }
    /// The manual steps that a person can do at the machines.
    var manualSteps: ManualSteps { get }

    /// Lays out the operator's files, tools and variables.
    ///
    /// - Parameter isDrilled: Whether a drill uses the root; a drill must not see uncommitted files.
    func operatorRoot(isDrilled: Bool) throws -> OperatorRoot
    /// Returns the fault and the checks of a case in this lab.
    func scenario(of one: DrillCase) throws -> Scenario
    /// Waits until the lab is healthy, redundancy included.
    ///
    /// - Returns: An observation for each part that was checked.
    /// - Throws: `WaitError` or ``Unhealthy``, which lists every unhealthy part.
    func becomesHealthy(within timeout: Duration) async throws -> [String: String]
    /// Describes for a person how the lab looks from outside right now.
    func status() async -> String
    /// Records the state that a recovery must not change.
    func baseline() async throws -> any Baseline
    /// Performs a manual step, such as switching a machine on.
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
    /// Describes how a sandbox now differs from the baseline; nil if it does not.
    func change(in sandbox: Sandbox) async throws -> String?
}

/// Everything that kept a lab from being healthy.
public struct Unhealthy: Error, Explained, CustomStringConvertible {
    /// All failed checks, in one line.
    public let description: String
    /// The names of the failed checks: for a manifest, the probes' names.
    let names: [String]
    package let explanation: Explanation

    /// Makes the error from one line for each part.
    public init(_ parts: [String]) {
        explanation = Explanation(parts)
        description = explanation.sentence
        names = parts.map { part in
            let name = part.prefix { character in character != ":" }
            return String(name)
        }
    }
}
