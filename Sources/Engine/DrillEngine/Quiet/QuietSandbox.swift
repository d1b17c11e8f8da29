import DrillLab
import JobWatching
import Judges
import Machines
import Provisioning
import Surveys

/// A sandbox in which a quiet run takes place.
///
/// The run has stages, and each stage ends with a survey. For example, a run of 30 s is surveyed after 0 s, 10 s and 30
/// s.
struct QuietSandbox {
    private let lab: ScratchSandbox
    private let source: QuietRunMaker
    private let plan: QuietRun.Plan
    private let backup: Scenario.Backup?
    /// The survey from before the clients' first writes.
    let first: LabSurvey
    /// The latest survey that was taken before the machines were restarted.
    private(set) var running: LabSurvey
    private var lastBoot = ContinuousClock.now
    private var completedStages = 0
    private var hasFailedRequest = false

    private var system: any RunningLab { lab.system }
    private var slowdown: Int { system.sandbox.provider.slowdown }

    init(_ lab: ScratchSandbox, of source: QuietRunMaker, plan: QuietRun.Plan) async throws {
        self.lab = lab
        self.source = source
        self.plan = plan
        first = try await lab.survey()
        running = first
        backup = plan.takesBackup ? try source.drillCase.map(lab.system.scenario)?.backup : nil
        lastBoot = .now
    }

    /// Runs the next stage of the plan, and returns what has changed by itself since the first survey.
    mutating func complete(_ stage: QuietRun.Plan) async throws -> QuietRun {
        Reporter.shared.quote("quiet run: \(stage.words)", of: source.title)
        // A quiet run reboots at most once: in the stage that surveys the lab 0 s after that reboot.
        let mustRebootNow = stage.restarts && stage.seconds == 0
        if mustRebootNow {
            _ = try await system.restart()
            lastBoot = .now
        }
        try await LedgerClients.write(to: system, turn: completedStages) {
            try await useLabLikeACase()
            try await Task.sleep(until: lastBoot + .seconds(stage.seconds))
        }
        if completedStages == 0, plan.takesBackup, source.startsJobs { try await runScheduledJobs() }
        completedStages += 1
        return try await result(of: stage)
    }

    /// Repeats the harmless actions of a case, because they can change data too; for example, a probe may log in.
    private mutating func useLabLikeACase() async throws {
        _ = try await system.becomesHealthy(within: .seconds(120) * slowdown)
        let earlierCalls = completedStages
        // A case takes two backups, one before the fault and one after the recovery. So the quiet run takes two also.
        if earlierCalls < 2 { try await backup?.take() }
        if earlierCalls == 0, plan.repeatsRequests { hasFailedRequest = try await !repeatRequests() }
    }

    private func runScheduledJobs() async throws {
        _ = try await source.jobs.run(
            in: system.sandbox, surveyedAs: first, changed: [:], except: [], afterEach: nil
        ) { _ in }
    }

    private mutating func result(of stage: QuietRun.Plan) async throws -> QuietRun {
        var run: QuietRun
        if stage.restarts {
            run = try await surveyAfterBoot(stage)
        } else {
            running = try await lab.survey(after: first)
            run = QuietRun(stage, churn: Churn(from: first, to: running))
        }
        run.lacksRequest = hasFailedRequest
        run.surveys = source.isRecorded ? [first, running] + (run.surveys ?? []) : nil
        return run
    }

    /// Sends the HTTP requests of the case's section, and returns whether all of them have succeeded.
    private func repeatRequests() async throws -> Bool {
        var failures = 0
        for request in source.requests {
            let problems = try await lab.follow(request, stepDeadline: .seconds(20) * slowdown)
            if problems.failure != nil { failures += 1 }
        }
        return failures == 0
    }

    /// Surveys the lab after a boot, and returns what the boot has changed.
    ///
    /// If a service is set to start at boot and does not start in time, the returned run has an error that names it.
    private func surveyAfterBoot(_ stage: QuietRun.Plan) async throws -> QuietRun {
        // Services need time to start. If the lab has already run for a while since the boot, they have had that time.
        let secondsSinceBoot = stage.seconds
        let firstTimeout = secondsSinceBoot == 0 ? 30 : 0
        var normalChanges = Churn()
        // If a service is late, the lab is surveyed a second time, with a longer timeout.
        for timeout in [firstTimeout, 90] {
            let (afterBoot, _) = try await system.survey(
                untilLike: first, within: .seconds(timeout) * slowdown, readsTwice: false
            ) { current in SurveyComparison(from: first, to: current, churn: normalChanges) }
            // A missing service is late only if it is set to start at boot. Any other missing service is a normal
            // change, and the next survey does not wait for it.
            normalChanges = Churn(from: first, running: running, booted: afterBoot)
            let haveAllStarted = normalChanges.boot.late.isEmpty
            if haveAllStarted {
                var run = QuietRun(stage, churn: normalChanges)
                run.surveys = [afterBoot]
                return run
            }
        }
        let late = normalChanges.boot.late.joined(separator: ", ")
        return QuietRun(
            stage, churn: normalChanges,
            doubt: "even without a fault, these are missing 2 min after a boot: \(late)")
    }
}
