package import Surveys

/// The conditions that a recovery must meet in one case, in addition to the health checks and the ledger.
package struct RecoveryRules: Codable, Sendable {
    /// If true, a difference fails the case, and the backup and a restart are tested.
    ///
    /// If false, a difference only causes a warning.
    package var areEnforced: Bool
    /// Whether everything that the fault damaged must be seen to be restored, or be listed in ``mayDiffer``.
    ///
    /// If false, the remaining damage only causes a warning.
    package var accountsForDamage = false
    /// The names of the `baseline` commands.
    package var baselines: [String] = []
    /// The machines whose disks the fault destroys.
    package var destroyed: Set<String> = []
    /// The labels of the items that the recovery is meant to change.
    package var mayDiffer: [String] = []
    /// The reason for not restarting the machines after the recovery; nil if they are restarted.
    package var skipRestart: String?
    /// The stores whose replica lags.
    ///
    /// They may lose their last writes before the fault, even if no backup is used.
    package var lagging: Set<String> = []
    /// The stores whose writes between the fault and the restore may be lost.
    package var discards: Set<String> = []
    /// The data that this case's fault names.
    package var targets: Targets?
    /// The data that the faults of all other cases name.
    package var targetsOfOthers: Targets?

    package init(areEnforced: Bool) { self.areEnforced = areEnforced }
}
