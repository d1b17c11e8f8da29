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
    /// The case's name in progress messages.
    let title: String
    /// The case whose backup is taken; nil if the profile does not have it.
    var one: DrillCase?
    /// The plain requests of its section.
    var requests: [Section] = []
    /// For a change, the scheduled jobs, which run instead of a case's backup.
    var jobs: (any ScheduledJobs)?

    /// Whether a quiet run keeps its surveys for a recording. The runs of a change can be too long for that.
    var isRecorded: Bool { fixture.subject.settings.recordings != nil && jobs == nil }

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
            var sandbox = try await QuietSandbox(lab, of: self, plan: plan)
            for stage in plan.stages {
                guard try await goesOn(sandbox.complete(stage)) else { return }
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
