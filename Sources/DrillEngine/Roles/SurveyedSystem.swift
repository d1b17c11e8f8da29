package import Basics
package import Machines
package import Surveys

/// A lab that the engine reads for itself, before a fault and after the recovery.
///
/// Every lab of a manifest is one.
package protocol SurveyedSystem: ProbedSystem {
    /// Reads what runs in it and, if asked, its data; an earlier survey shows where else to look.
    func survey(withData: Bool, after earlier: LabSurvey?) async throws -> LabSurvey
    /// Reads quickly what shows later which files were touched.
    func traces(after first: LabSurvey) async -> LabSurvey
    /// Restarts the machines that run, does what follows every boot, and waits until the lab is healthy.
    ///
    /// - Returns: The names of those machines.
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

    /// Adds all that decides, besides the checkpoint, what changes by itself in its lab.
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

    /// - Parameter units: The last error of each unit that has failed, by words such as `unit nginx.service on web`.
    package init(_ health: Unhealthy, units: [String: String]) {
        names = Set(health.names + units.keys)
        explanation = Explanation(units.sorted(by: <).map { "\($0) has failed: \($1)" }) + health.explanation
        isTimeout = units.isEmpty
    }
}
