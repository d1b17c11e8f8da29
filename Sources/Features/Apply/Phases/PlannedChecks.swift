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
    /// Gives new settings to the programs that still have the old ones, before any question is asked.
    let refresh: [any Phase]
    /// Starts the changed lab again, after its jobs have run.
    let restart: [any Phase]

    init(_ plan: CheckPlan, of change: ProfileChange) {
        switch plan {
        case .full:
            watch = KeepRunning(change: change)
            refresh = [RestartReaders(change: change)]
            restart = [RebootAfterChange(change: change)]
        case .fast(let apps):
            // A new pod must run for 30 s. So it is watched late, when some of that time has passed.
            watch = KeepRunning(change: change, scope: .allButPods)
            refresh = []
            restart = [
                KeepRunning(change: change, scope: .pods),
                ReplacePods(change: change, deployments: apps.deployments),
            ]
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
