import DrillManifest
import Evidence
import Judges
import Machines
import Runbooks
import Surveys

/// Makes the quiet runs of one case in sandboxes of its own checkpoint.
struct RestoredQuietLab: QuietLab {
    let fixture: DrillFixture
    let profile: any SurveyedProfile
    /// How progress names the case.
    let title: String
    /// The case whose backup is taken; nil if the profile does not have it.
    var one: DrillCase?
    /// The plain requests of its section.
    var requests: [Section] = []
    /// For a change, what runs in the place of a case's backup.
    var jobs: (any ScheduledJobs)?

    private var isRecorded: Bool { fixture.subject.settings.recordings != nil }

    func key(of plan: QuietRun.Plan) throws -> CacheKey {
        var key = CacheKey()
        try key.add("checkpoint", file: fixture.checkpoint.entry.manifest)
        key.add("engine", string: PackageVersion.number)
        for (name, source) in SurveyRequest.modules { key.add("reader \(name)", string: source) }
        try profile.addSurveyInputs(to: &key, withBackupOf: plan.takesBackup ? one : nil)
        if isRecorded { key.add("with its surveys", string: "") }
        key.add("plan", string: plan.words)
        if plan.repeatsRequests {
            key.add("requests", string: requests.map(\.source).joined(separator: "\n"))
        }
        return key
    }

    func run(_ plan: QuietRun.Plan, in place: QuietRuns.Place, goesOn: (QuietRun) async throws -> Bool)
        async throws
    {
        try await ScratchLab.with(restore(in: place), of: profile) { lab in
            let system = lab.system
            let first = try await lab.survey()
            let backup = plan.takesBackup ? try one.map(system.scenario)?.backup : nil
            var booted = ContinuousClock.now
            var running = first
            var lacksRequest = false
            for (turn, stage) in plan.stages.enumerated() {
                Reporter.shared.quote("quiet run: \(stage.words)", of: title)
                if stage.restarts, stage.seconds == 0 {
                    _ = try await system.restart()
                    booted = .now
                }
                try await LedgerClients.write(to: system, turn: turn) {
                    // A probe may write too, as one that logs in does.
                    _ = try await system.becomesHealthy(
                        within: .seconds(120) * system.sandbox.provider.slowdown)
                    // A case takes its backup twice.
                    if turn < 2 { try await backup?.take() }
                    if turn == 0, plan.repeatsRequests { lacksRequest = try await !repeatRequests(in: lab) }
                    try await Task.sleep(until: booted + .seconds(stage.seconds))
                }
                if turn == 0, plan.takesBackup {
                    _ = try await jobs?.run(
                        in: system.sandbox, surveyedAs: first, changed: [:], afterEach: nil
                    ) { _ in }
                }
                if !stage.restarts { running = try await lab.survey(after: first) }
                var run =
                    stage.restarts
                    ? try await afterBoot(stage, of: system, from: first, running: running)
                    : QuietRun(stage, churn: Churn(from: first, to: running))
                run.lacksRequest = lacksRequest
                run.surveys = isRecorded ? [first, running] + (run.surveys ?? []) : nil
                guard try await goesOn(run) else { return }
            }
        }
    }

    func restore(in place: QuietRuns.Place) async throws -> Sandbox {
        let builder = fixture.builder
        let checkpoint = fixture.checkpoint
        let purpose = "a quiet run: the lab without a fault"
        return switch place {
        case .queue: try await builder.restore(checkpoint, purpose: purpose)
        case .instead(let sandbox):
            try await builder.restore(checkpoint, purpose: purpose, insteadOf: sandbox)
        case .beside: try await builder.restoreAsGuest(checkpoint, purpose: purpose)
        }
    }

    /// Returns whether all of them have succeeded.
    private func repeatRequests(in lab: ScratchLab) async throws -> Bool {
        let deadline = Duration.seconds(20) * lab.system.sandbox.provider.slowdown
        var failures = 0
        for request in requests where try await lab.follow(request, stepDeadline: deadline) != nil {
            failures += 1
        }
        return failures == 0
    }

    /// Surveys a lab that has booted.
    ///
    /// At first every service is waited for, and then only those that should start.
    private func afterBoot(
        _ stage: QuietRun.Plan, of system: any SurveyedSystem, from first: LabSurvey, running: LabSurvey
    )
        async throws -> QuietRun
    {
        var churn = Churn()
        for seconds in [stage.seconds == 0 ? 30 : 0, 90] {
            let (booted, _) = try await system.survey(
                untilLike: first, within: .seconds(seconds) * system.sandbox.provider.slowdown,
                readsTwice: false
            ) { SurveyComparison(from: first, to: $0, churn: churn) }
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

extension DrillFixture {
    /// Nil for a lab that is not surveyed.
    func quietRuns(of plan: DrillPlan) -> QuietRuns? {
        guard let profile = environment.profile as? any SurveyedProfile else { return nil }
        let name = plan.declaredName
        let one = profile.drills.flatMap(\.cases).first { $0.drill == plan.drill && $0.name == name }
        return QuietRuns(
            lab: RestoredQuietLab(
                fixture: self, profile: profile, title: plan.title, one: one,
                requests: plan.section.requests.compactMap(\.alone)),
            cache: environment.cache,
            shared: plainQuietRuns, mayReboot: profile.judgesBySurvey && one?.skipRestart == nil)
    }

    /// Gets the lab's plain quiet runs before a case takes its sandbox, so that one sandbox is enough.
    package func awaitPlainQuietRuns(of plan: DrillPlan) async throws {
        _ = try await quietRuns(of: plan)?.plain(in: .queue) { plan.say("\(plan.title): \($0)") }
    }
}
