package import Evidence
package import Surveys

/// The part of a case's record that exists only for an applied change.
package struct ChangeRecord: Codable, Sendable {
    /// For each drill, by its name, the paths, databases and machines that its faults damage.
    let drills: [String: Targets]
    /// For each drill that restores a backup of production, by its name, the data that its faults damage.
    ///
    /// The verdict uses this to name the drills that can test the change on production's data.
    package var realBackupDrills: [String: Targets]?
    /// The number of files that differ from the base.
    var fileCount: Int
    /// For each drill, by its name, the title of the runbook section that it follows.
    package var sections: [String: String]?
    /// The changed files that could not take effect in the lab.
    package var notApplied: [Verdict.ChangeReport.UnappliedFile] = []
    /// The other changed files; nil if the lab does not know which files it has used.
    package var applied: [String]?
    /// The data that the scheduled jobs save without the change; nil if the jobs have not run.
    package var savedBefore: SavedData?
    /// The data that the scheduled jobs save after the change; nil if the jobs have not run.
    package var savedAfter: SavedData?
    /// The error of each machine that refused a new login with sudo before the change.
    package var refusedBefore: [String: String] = [:]
    /// The error of each machine that refused a new login with sudo after the change; nil if no login was tried.
    package var refusedAfter: [String: String]?
    /// The reason why the change could not be applied, or left the lab unhealthy.
    ///
    /// It is nil if neither happened, or if the reason is left out because it could quote a real backup.
    package var failure: Objection?
    /// The probes and units that have failed after the reboot.
    package var failedAtBoot: Set<String>?
    /// The probes that test a page or a port as a client would.
    ///
    /// A probe is left out if the change edits it.
    package var clientProbes: Set<String>?
    /// For each of ``clientProbes``, the longest period in which the probe failed without a break.
    package var outages: [String: ClosedRange<Double>]?
    /// The outage of each store and probe after a plain restart in the base; nil if that was not tried.
    package var plainRestartSeconds: [String: Double]?
    /// What the lab ignores; nil if the case has ended before that was known.
    package var ignored: IgnoredRecord?
    /// The workloads of Kubernetes; nil if the lab has no cluster.
    package var workloads: WorkloadRecord?
    /// The images that the change has replaced; nil if there are none.
    package var images: [Verdict.ChangeReport.Image]?
    /// What uses these images, such as `Deployment shop/shop`.
    package var usersOfImages: [String]?
    package var hooksLeftOut: HooksLeftOut?
    /// True if the builds have shown that the change leaves production as it is.
    package var changesNothing: Bool?
    /// For each table in which a new statement deletes or overwrites, the changed file that has the statement.
    package var overwrittenTables: [String: String]?
    package var plan: CheckPlan {
        get { apps.map(CheckPlan.fast) ?? .full }
        set { apps = newValue.apps }
    }
    /// Kept records store the plan under this key.
    private var apps: ChangedApps?
    /// The workloads that have got new pods, in place of a reboot.
    package var renewed: [String]?
    /// From the start of the last reboot or replacement of pods, until the lab was healthy again.
    package var lastRestart: ClosedRange<Double>?

    /// The jobs that did not have to run again.
    package var unaffectedJobs: [SavedData.Job] { plan.skippedJobs(among: savedBefore) }

    /// Whether none of the changed files could take effect in the lab.
    ///
    /// A file with a skipped play may have other plays that did run.
    package var appliesNothing: Bool {
        fileCount > 0 && notApplied.count == fileCount && !notApplied.contains(where: \.hasSkippedPlay)
    }

    package init(drills: [String: Targets], fileCount: Int) {
        self.drills = drills
        self.fileCount = fileCount
    }
}
