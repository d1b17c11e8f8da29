import Judges
import Machines
import Surveys

/// A restored lab that goes through the stages of a quiet run, one after the other.
struct QuietSandbox {
    private let lab: ScratchLab
    private let source: RestoredQuietLab
    private let plan: QuietRun.Plan
    private let backup: Scenario.Backup?
    /// The survey from before the clients' first writes.
    let first: LabSurvey
    /// The last survey from before a restart.
    private(set) var running: LabSurvey
    private var booted = ContinuousClock.now
    /// How many stages are complete.
    private var turn = 0
    private var lacksRequest = false

    private var system: any SurveyedSystem { lab.system }
    private var slowdown: Int { system.sandbox.provider.slowdown }

    init(_ lab: ScratchLab, of source: RestoredQuietLab, plan: QuietRun.Plan) async throws {
        self.lab = lab
        self.source = source
        self.plan = plan
        first = try await lab.survey()
        running = first
        backup = plan.takesBackup ? try source.one.map(lab.system.scenario)?.backup : nil
        booted = .now
    }

    /// Completes the next stage of its plan, and returns what has changed by itself so far.
    mutating func complete(_ stage: QuietRun.Plan) async throws -> QuietRun {
        Reporter.shared.quote("quiet run: \(stage.words)", of: source.title)
        if stage.restarts, stage.seconds == 0 {
            _ = try await system.restart()
            booted = .now
        }
        try await LedgerClients.write(to: system, turn: turn) {
            // A probe may write too, as one that logs in does.
            _ = try await system.becomesHealthy(within: .seconds(120) * slowdown)
            // A case takes its backup twice.
            if turn < 2 { try await backup?.take() }
            if turn == 0, plan.repeatsRequests { lacksRequest = try await !repeatRequests() }
            try await Task.sleep(until: booted + .seconds(stage.seconds))
        }
        if turn == 0, plan.takesBackup {
            _ = try await source.jobs?.run(
                in: system.sandbox, surveyedAs: first, changed: [:], afterEach: nil
            ) { _ in }
        }
        turn += 1
        var run: QuietRun
        if stage.restarts {
            run = try await surveyAfterBoot(stage)
        } else {
            running = try await lab.survey(after: first)
            run = QuietRun(stage, churn: Churn(from: first, to: running))
        }
        run.lacksRequest = lacksRequest
        run.surveys = source.isRecorded ? [first, running] + (run.surveys ?? []) : nil
        return run
    }

    /// Returns whether all of the section's requests have succeeded.
    private func repeatRequests() async throws -> Bool {
        var failures = 0
        for request in source.requests
        where try await lab.follow(request, stepDeadline: .seconds(20) * slowdown) != nil {
            failures += 1
        }
        return failures == 0
    }

    /// Surveys the lab after a boot; the first try waits for every service, the second only for those that should start.
    private func surveyAfterBoot(_ stage: QuietRun.Plan) async throws -> QuietRun {
        var churn = Churn()
        for seconds in [stage.seconds == 0 ? 30 : 0, 90] {
            let (booted, _) = try await system.survey(
                untilLike: first, within: .seconds(seconds) * slowdown, readsTwice: false
            ) { current in SurveyComparison(from: first, to: current, churn: churn) }
            churn = Churn(from: first, running: running, booted: booted)
            guard churn.boot.late.isEmpty else { continue }
            var run = QuietRun(stage, churn: churn)
            run.surveys = [booted]
            return run
        }
        let late = churn.boot.late.joined(separator: ", ")
        return QuietRun(
            stage, churn: churn, doubt: "even without a fault, these are missing 2 min after a boot: \(late)")
    }
}
