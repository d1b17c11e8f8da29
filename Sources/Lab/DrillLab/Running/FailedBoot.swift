package import Basics
package import Provisioning

/// A lab has not become healthy after a boot.
package struct FailedBoot: Error, Explained, CustomStringConvertible {
    /// The probes and the units that have failed.
    package let names: Set<String>
    package let explanation: Explanation
    package var description: String { explanation.sentence }
    package var explanationWithQuotes: Explanation {
        explanation.quotingFacts(after: names.flatMap { ["\($0) has failed: ", "\($0): "] })
    }
    /// Whether the lab might have become healthy with more time; false if a unit has failed.
    package let isTimeout: Bool

    /// Creates the error from the failed probes in `health`, and from the failed systemd units.
    ///
    /// - Parameter units: The last error of each failed unit, by a name such as `unit nginx.service on web`.
    package init(_ health: Unhealthy, units: [String: String]) {
        names = Set(health.names + units.keys)
        let unitFailures = units.sorted(by: <).map { unit, error in "\(unit) has failed: \(error)" }
        explanation = Explanation(unitFailures) + health.explanation
        // A probe may only need more time, but waiting does not repair a failed unit.
        isTimeout = units.isEmpty
    }
}
