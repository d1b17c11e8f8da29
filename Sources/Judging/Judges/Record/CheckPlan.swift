import Basics
package import Surveys

/// Which checks an applied change gets.
package enum CheckPlan: Sendable, Equatable {
    /// Each job runs, and the machines are rebooted.
    case full
    /// Only some apps have changed. They get new pods in place of the reboot, and the jobs of other apps do not run.
    case fast(ChangedApps)

    /// Chooses the plan from the effects that the first survey after the change has found.
    ///
    /// - Parameter mayBeFast: False if something that no survey shows needs all checks, such as a bad night.
    package init(for record: CaseRecord, mayBeFast: Bool) {
        guard mayBeFast, let rules = record.rules, rules.skipRestart == nil,
            let apps = record.survey?.changedApps(
                by: rules, usersOfImages: record.change?.usersOfImages ?? [])
        else {
            self = .full
            return
        }
        self = .fast(apps)
    }

    var apps: ChangedApps? { if case .fast(let apps) = self { apps } else { nil } }

    /// The words that messages use for how the lab is started again.
    var restart: String { self == .full ? "a boot" : "a restart of the pods" }

    /// The name of the check that follows that start.
    var nameOfLastCheck: String { self == .full ? "reboot" : "new pods" }

    func skippedJobs(among base: SavedData?) -> [SavedData.Job] {
        base.flatMap { apps?.unaffectedJobs(in: $0) } ?? []
    }

    /// Says what was left out; nil if that is nothing.
    func note(onJobsOf base: SavedData?) -> String? {
        guard let apps else { return nil }
        let jobs = skippedJobs(among: base).map(\.name)
        let ofJobs = jobs.isEmpty ? "" : ", and \(jobs.inWords) did not run again"
        return "Only objects of \(apps.namespaces.inWords) have changed, so no machine was rebooted\(ofJobs)."
    }
}
