package import Basics
package import Machines
package import Surveys

/// A lab whose services and data the engine reads before a fault and after the recovery.
///
/// Every lab that a manifest describes conforms to this protocol.
package protocol SurveyedSystem: ProbedSystem {
    /// Reads the running services, and also the data if `withData` is true.
    ///
    /// - Parameter earlier: An earlier survey of the same lab. The new survey reads the same items again, in the same
    ///   way.
    func survey(withData: Bool, after earlier: LabSurvey?) async throws -> LabSurvey
    /// Takes a quick survey of the files only; comparing it with another survey shows which files have been touched.
    ///
    /// - Parameter first: An earlier survey of the same lab. The new survey reads the same items again, in the same
    ///   way.
    func traces(after first: LabSurvey) async -> LabSurvey
    /// Restarts the running machines, runs the steps that follow every boot, and waits until the lab is healthy.
    ///
    /// - Returns: The names of the restarted machines.
    func restart() async throws -> [String]
    /// Tests whether a service creates some of its files again, and returns the ids of the files that it has created.
    ///
    /// The test stops the service, deletes the files, and starts the service again. So it may harm the lab.
    func remadeFiles(in trial: RemakeTrial) async throws -> Set<String>
}

extension SurveyedSystem {
    package func remadeFiles(in trial: RemakeTrial) async throws -> Set<String> { [] }
}

/// A profile that supports surveys, which read all services and data of its lab.
package protocol SurveyedProfile: Profile {
    /// Whether a case fails if its surveys before the fault and after the recovery differ.
    ///
    /// It is true from `schema: 3` of the manifest on. The machines are then also restarted after the recovery.
    var judgesBySurvey: Bool { get }

    /// Adds to a cache key all inputs, besides the checkpoint, that affect the result of a quiet run.
    ///
    /// - Parameter drillCase: The case whose backup the quiet run takes; nil if it takes no backup.
    func addSurveyInputs(to key: inout CacheKey, withBackupOf drillCase: DrillCase?) throws
}

/// A lab has not become healthy after a boot.
package struct FailedBoot: Error, Explained, CustomStringConvertible {
    /// The probes and the units that have failed.
    let names: Set<String>
    package let explanation: Explanation
    package var description: String { explanation.sentence }
    /// Whether the lab might have become healthy with more time; false if a unit has failed.
    let isTimeout: Bool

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
