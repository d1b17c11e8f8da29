package import Basics
package import Boundary
import DrillManifest
package import Evidence
package import Machines
package import Operator

/// The interface through which a drill uses a restored lab.
///
/// No method here recovers the lab: only the runbook does.
package protocol SystemUnderTest: Sendable {
    /// The sandbox in which the lab runs.
    var sandbox: Sandbox { get }
    /// The stores that clients write to throughout a case.
    var stores: Stores { get }
    /// The manual steps that a person can do at the machines.
    var manualSteps: ManualSteps { get }

    /// Prepares the files, tools and variables that the runbook's steps see on the operator's side.
    ///
    /// - Parameter isDrilled: Whether a drill will run its steps there. Files that are in no commit are then hidden, because
    ///   nobody else could repeat a drill that uses them.
    func operatorRoot(isDrilled: Bool) throws -> OperatorRoot
    /// Returns the fault and the checks of a case in this lab.
    func scenario(of drillCase: DrillCase) throws -> Scenario
    /// Waits until the lab is healthy, including its redundant parts, such as a standby database.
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
    /// By default, performs only the manual steps at the lab's own machines, such as switching one on.
    ///
    /// A lab with an off-site backup machine must implement this method itself.
    package func perform(_ step: ManualAction) async throws -> ManualActionReport {
        guard let report = try await manualSteps.perform(step) else {
            throw DrillError("`\(step.rawValue)` needs an off-site box, which this profile does not have")
        }
        return report
    }
}

/// A record of the state that a recovery must not change, such as the settings of a database.
///
/// One record serves all cases of a run, because all their sandboxes come from the same checkpoint.
package protocol Baseline: Sendable {
    /// Describes how a sandbox now differs from the baseline; nil if it does not.
    func change(in sandbox: Sandbox) async throws -> String?
}

/// Everything that kept a lab from being healthy.
package struct Unhealthy: Error, Explained, CustomStringConvertible {
    /// All failed checks, in one line.
    package let description: String
    /// The names of the failed checks, such as the probes of `profile.yml`.
    package let names: [String]
    package let explanation: Explanation
    /// Whether more time could not have helped, so that a busy host is no excuse.
    package var isCertain = false

    /// Creates the error from one line for each failed check; the text before a line's first colon is the check's name.
    package init(_ parts: [String]) {
        explanation = Explanation(parts)
        description = explanation.sentence
        names = parts.map { part in
            let name = part.prefix { character in character != ":" }
            return String(name)
        }
    }
}
