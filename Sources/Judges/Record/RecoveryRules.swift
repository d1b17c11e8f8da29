package import Surveys

/// What a case of a manifest demands of a recovery, beyond health and the ledger.
package struct RecoveryRules: Codable, Sendable {
    /// Whether a difference fails the case, and backup and restart are tried; otherwise a difference is a warning.
    package var areEnforced: Bool
    /// Whether all that was hit must be shown to be back, or be declared; otherwise the rest is a warning.
    package var accountsForDamage = false
    /// The names of the `baseline` commands.
    package var baselines: [String] = []
    /// The machines whose disks the fault destroys.
    package var destroyed: Set<String> = []
    /// The labels of what the recovery is meant to change.
    package var mayDiffer: [String] = []
    /// Why the machines are not restarted after the recovery; nil if they are.
    package var skipRestart: String?
    /// The stores that may lose their last writes before the fault without a backup, because a replica lags.
    package var lagging: Set<String> = []
    /// The stores whose writes between the fault and the restore may be lost.
    package var discards: Set<String> = []
    /// What its fault names, and what those of all other cases do.
    package var targets: Targets?, targetsOfOthers: Targets?

    package init(areEnforced: Bool) { self.areEnforced = areEnforced }
}
