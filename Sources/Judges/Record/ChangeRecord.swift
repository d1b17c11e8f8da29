package import Evidence
package import Surveys

/// What only an applied change records.
package struct ChangeRecord: Codable, Sendable {
    /// Whether data, backups, the login and the reboot can fail it; under an older schema they only warn.
    package var isEnforced: Bool
    /// What the faults of each drill name.
    let drills: [String: Targets]
    /// The same for the drills with real backups.
    package var realBackupDrills: [String: Targets]?
    /// How many files differ from the base.
    let fileCount: Int
    /// The title of the section that each drill follows.
    package var sections: [String: String]?
    package var notApplied: [Verdict.ChangeReport.UnappliedFile] = []
    /// What the scheduled jobs save in the base's lab, and after the change; nil if they have not run.
    package var savedBefore: SavedData?, savedAfter: SavedData?
    /// The error of each machine that has refused a new login with sudo, before the change and after it.
    package var refusedBefore: [String: String] = [:], refusedAfter: [String: String]?
    /// Why it could not be applied or has left the lab unhealthy; nil if that is withheld, or has not happened.
    package var failure: Objection?
    /// The probes and units that have failed after the reboot.
    package var failedAtBoot: Set<String>?
    /// The probes that ask for a page or a port, and that the change has left as they were.
    package var clientProbes: Set<String>?
    /// The longest time for which each of them has failed without a break.
    package var outages: [String: ClosedRange<Double>]?

    /// Whether none of its files could take effect in the lab.
    package var appliesNothing: Bool { fileCount > 0 && notApplied.count == fileCount }

    package init(isEnforced: Bool, drills: [String: Targets], fileCount: Int) {
        self.isEnforced = isEnforced
        self.drills = drills
        self.fileCount = fileCount
    }
}
