package import Surveys

/// The conditions that a recovery must meet in one case, in addition to the health checks and the ledger.
package struct RecoveryRules: Codable, Sendable {
    /// The names of the manifest's `baseline` commands, whose output must be the same before and after the recovery.
    package var baselines: [String] = []
    /// The machines whose disks the fault destroys.
    package var destroyed: Set<String> = []
    /// The labels of the items that the recovery is meant to change.
    package var mayDiffer: [String] = []
    /// The reason for not restarting the machines after the recovery; nil if they are restarted.
    package var skipRestart: String?
    /// The stores whose replica may be behind its primary.
    ///
    /// After a failover, such a store may lack the last writes from before the fault, even if no backup is restored.
    package var lagging: Set<String> = []
    /// The stores whose writes between the fault and the restore may be lost.
    package var discards: Set<String> = []
    /// The paths, databases and machines that this case's fault damages, as far as the fault names them.
    package var targets: Targets?
    /// Like ``targets``, but for the faults of all other cases.
    package var targetsOfOthers: Targets?

    package init() {}
}
