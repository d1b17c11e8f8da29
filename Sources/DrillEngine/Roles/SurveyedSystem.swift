package import Surveys

/// A lab that the engine reads for itself, before a fault and after the recovery.
///
/// Every lab of a manifest is one.
package protocol SurveyedSystem: ProbedSystem {
    /// Reads what runs in it and, if asked, its data; an earlier survey shows where else to look.
    func survey(withData: Bool, after earlier: LabSurvey?) async throws -> LabSurvey
    /// Restarts the machines that run, does what follows every boot, and waits until the lab is healthy.
    ///
    /// - Returns: The names of those machines.
    func restart() async throws -> [String]
}

/// A profile whose labs are surveyed.
package protocol SurveyedProfile: Profile {
    /// The settings that decide, besides the checkpoint, what changes by itself in its lab.
    var surveySettings: String { get }
}

/// What a case of a manifest demands of a recovery, beyond health and the ledger.
package struct RecoveryRules: Sendable {
    /// Whether a difference fails the case, and backup and restart are tried; otherwise a difference is a warning.
    package var areEnforced: Bool
    /// The labels of what the recovery is meant to change.
    package var mayDiffer: [String] = []
    /// Why the machines are not restarted after the recovery; nil if they are.
    package var skipRestart: String?
    /// The stores that may lose their last writes before the fault without a backup, because a replica lags.
    package var lagging: Set<String> = []
    /// The stores whose writes between the fault and the restore may be lost.
    package var discards: Set<String> = []

    package init(areEnforced: Bool) { self.areEnforced = areEnforced }
}
