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
    /// Runs the jobs, and starts the changed lab again.
    let jobsAndRestart: [any Phase]
    /// Waits until each new pod has run for 30 s; all that can be done meanwhile comes before it.
    let watchPods: any Phase
    /// All of this in words.
    let names: [String]

    init(_ plan: CheckPlan, of change: ProfileChange, jobs: any Phase, ask: any Phase) {
        switch plan {
        case .full:
            watch = KeepRunning(change: change)
            jobsAndRestart = [
                RestartReaders(change: change), ForgetOldAnswers(), ask, jobs,
                RebootAfterChange(change: change),
            ]
            watchPods = WatchRestartedPods(change: change)
            names = ["what keeps running", "the jobs", "a reboot"]
        case .fast(let apps):
            // One watch serves both the pods of the change and those that replace them.
            watch = KeepRunning(change: change, scope: .allButPods)
            jobsAndRestart = [ReplacePods(change: change, deployments: apps.deployments), jobs]
            watchPods = KeepRunning(change: change, scope: .pods)
            names = (apps.deployments.isEmpty ? [] : ["new pods"]) + ["the jobs"]
        }
    }
}

/// Drops the first answers if a wait or a restart has come since, so that the lab is asked again.
struct ForgetOldAnswers: Phase {
    let cause = Verdict.Cause.answers
    let explainsFailure = true

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        if record.crashes.didWait || record.change?.lastRestart != nil || !record.holds {
            record.answers = nil
        }
    }
}

/// Checks the data once more, if the jobs or a wait have come after the last survey.
struct SurveyAgain: Phase {
    let cause = Verdict.Cause.survey
    let change: ProfileChange

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard record.survey?.readings.isEmpty == false, record.rebooted == nil else { return }
        if record.hasRestarted {
            try await Reboot(timeout: change.settling).check(lab.system, in: lab, &record) { _ in }
        } else if record.crashes.didWait || record.change?.savedAfter?.jobs.isEmpty == false {
            try await Survey(settling: change.settling).run(in: lab, &record)
        }
    }
}
