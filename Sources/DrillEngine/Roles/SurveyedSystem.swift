package import Basics
package import Machines
package import Surveys

/// A lab whose services and data the engine reads before a fault and after the recovery.
///
/// Every lab that a manifest describes conforms to this protocol.
package protocol SurveyedSystem: ProbedSystem {
    /// Reads the running services, and optionally the data; `earlier` supplies further places to read.
    func survey(withData: Bool, after earlier: LabSurvey?) async throws -> LabSurvey
    /// Takes a quick survey, from which the judges later see which files were touched.
    func traces(after first: LabSurvey) async -> LabSurvey
    /// Restarts the running machines, runs the steps that follow every boot, and waits until the lab is healthy.
    ///
    /// - Returns: The names of the restarted machines.
    func restart() async throws -> [String]
    /// Runs a trial, which may harm the lab, and returns the ids of the files that its service has made again.
    func remadeFiles(in trial: RemakeTrial) async throws -> Set<String>
}

extension SurveyedSystem {
    package func remadeFiles(in trial: RemakeTrial) async throws -> Set<String> { [] }
}

/// A profile whose labs are surveyed.
package protocol SurveyedProfile: Profile {
    /// Whether its schema lets a difference fail a case, and has the machines restarted after a recovery.
    var judgesBySurvey: Bool { get }

    /// Adds to a cache key all inputs, besides the checkpoint, that affect the result of a quiet run.
    func addSurveyInputs(to key: inout CacheKey, withBackupOf one: DrillCase?) throws
}

/// A lab has not become healthy after a boot.
package struct FailedBoot: Error, Explained, CustomStringConvertible {
    /// The probes and the units that have failed.
    let names: Set<String>
    package let explanation: Explanation
    package var description: String { explanation.sentence }
    /// Whether more time might have helped.
    let isTimeout: Bool

    /// - Parameter units: The last error of each failed unit, by a name such as `unit nginx.service on web`.
    package init(_ health: Unhealthy, units: [String: String]) {
        names = Set(health.names + units.keys)
        let unitFailures = units.sorted(by: <).map { unit, error in "\(unit) has failed: \(error)" }
        explanation = Explanation(unitFailures) + health.explanation
        isTimeout = units.isEmpty
    }
}
