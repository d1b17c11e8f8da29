import Basics
import DrillEngine
import DrillLab
import Evidence
import Judges
import Surveys

/// Records which checks the change gets.
struct ChoosePlan: Phase {
    let cause = Verdict.Cause.survey
    let mayBeFast: Bool

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let plan = CheckPlan(for: record, mayBeFast: mayBeFast && !lab.secretStore.hasChanged())
        record.change?.plan = plan
    }
}

/// The phases in which the plans differ; all others are the same in both.
struct PlannedChecks {
    /// Watches the services that the change has started, while the clients still write.
    let watch: any Phase
    /// Starts the changed lab again, after its jobs have run.
    let restart: [any Phase]

    init(_ plan: CheckPlan, of change: ProfileChange) {
        switch plan {
        case .full:
            watch = KeepRunning(change: change)
            restart = [RebootAfterChange(change: change)]
        case .fast(let apps):
            // A new pod must run for 30 s. So it is watched late, when some of that time has passed.
            watch = KeepRunning(change: change, scope: .allButPods)
            restart = [
                KeepRunning(change: change, scope: .pods),
                ReplacePods(change: change, deployments: apps.deployments),
            ]
        }
    }
}

/// Reboots the machines, unless the change has had no effect.
private struct RebootAfterChange: Phase {
    let cause = Verdict.Cause.survey
    let change: ProfileChange

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard record.survey?.readings.isEmpty == false, record.change?.appliesNothing != true else { return }
        try await Reboot(timeout: change.settling).run(in: lab, &record)
        // New SSH settings may take effect only at boot.
        if record.rebooted != nil { try await LogIn(change: change).run(in: lab, &record) }
    }
}

/// Gives the changed apps new pods, and checks the lab again as after a reboot.
private struct ReplacePods: Phase {
    let cause = Verdict.Cause.restart
    let change: ProfileChange
    let deployments: [String]

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let system = lab.system
        guard !deployments.isEmpty else { return }
        lab.say("replacing the pods of \(deployments.inWords), to check that the change survives a restart")
        let watch = BrokenServiceWatch(of: system, ignoring: record.crashes.restless)
        try await Reboot(timeout: change.settling).check(system, in: lab, &record) { record in
            try await watch.during {
                try await change.replacePods(of: deployments, in: system.sandbox)
                _ = try await system.becomesHealthy(within: change.settling)
            }
            record.change?.renewed = deployments
        }
    }
}

/// Repeats what the restart has outdated, or else what the jobs and the waiting may have.
struct CheckAgain: Phase {
    let cause = Verdict.Cause.survey
    let change: ProfileChange

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard record.survey?.readings.isEmpty == false else { return }
        if record.hasRestarted {
            // A container that the change itself has not replaced has only now read its new settings.
            guard record.change?.workloads?.hasUntriedProbes == true else { return }
            try await TryWorkloads(change: change, isAfterRestart: true).run(in: lab, &record)
        } else if record.crashes.didWait || record.change?.savedAfter?.jobs.isEmpty == false {
            try await Survey(settling: change.settling).run(in: lab, &record)
        }
    }
}
