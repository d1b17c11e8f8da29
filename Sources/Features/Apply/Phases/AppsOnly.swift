import Basics
import DrillEngine
import Evidence
import Judges
import Surveys

/// Records whether a change has touched only the objects of some apps, so that the later checks can be limited to them.
struct FindChangedApps: Phase {
    let cause = Verdict.Cause.survey

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let rules = record.rules, rules.skipRestart == nil, !lab.secretStore.hasChanged() else {
            return
        }
        let apps = record.survey?.changedApps(by: rules, usersOfImages: record.change?.usersOfImages ?? [])
        record.change?.apps = apps
    }
}

/// Gives the changed apps new pods, and checks the lab again as after a reboot.
struct ReplacePods: Phase {
    let cause = Verdict.Cause.restart
    let change: ProfileChange
    let deployments: [String]

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let system = lab.system.surveyed else { return }
        lab.say("replacing the pods of \(deployments.inWords), to check that the change survives a restart")
        let watch = BrokenServiceWatch(of: system, ignoring: record.crashes.restless)
        try await Reboot(timeout: change.settling).check(system, in: lab, &record) { record in
            try await watch.during {
                try await change.replacePods(of: deployments, in: system.sandbox)
                _ = try await system.becomesHealthy(within: change.settling)
            }
            record.change?.renewed = deployments
        }
        // A container that the change itself has not replaced has only now read its new settings.
        if record.change?.workloads?.hasUntriedProbes == true {
            try await TryWorkloads(change: change).run(in: lab, &record)
        }
    }
}
