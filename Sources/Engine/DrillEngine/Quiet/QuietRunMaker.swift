import DrillLab
import DrillManifest
import Evidence
import JobWatching
import Judges
import Machines
import Runbooks
import Surveys

/// Makes the quiet runs for one case, in new sandboxes that are restored from the same checkpoint as the case's.
struct QuietRunMaker: QuietRunSource {
    let fixture: DrillFixture
    let title: String
    /// The case that defines how the quiet runs back up the lab's data; if nil, they skip that backup.
    var drillCase: DrillCase?
    /// The simple HTTP GET requests of the case's section, each as a `Section` with just that one command.
    var requests: [Section] = []
    /// Whether a quiet run starts the scheduled jobs; true only in `drillctl apply`.
    var startsJobs = false

    var profile: Profile { fixture.environment.profile }
    var jobs: LabJobs { LabJobs(of: profile) }

    /// Whether a quiet run keeps its full surveys, as test data for this tool's own tests.
    var isRecorded: Bool {
        let wantsTestData = fixture.subject.settings.recordings != nil
        // Only the quiet runs of `drillctl apply` start scheduled jobs. Those runs can be too long to keep.
        return wantsTestData && !startsJobs
    }

    /// The key has every input that can affect the run's result.
    func key(of plan: QuietRun.Plan) throws -> CacheKey {
        var key = CacheKey()
        try key.add("checkpoint", file: fixture.checkpoint.entry.manifest)
        key.add("engine", string: PackageVersion.number)
        for (name, source) in SurveyRequest.modules { key.add("reader \(name)", string: source) }
        try profile.addSurveyInputs(to: &key, withBackupOf: plan.takesBackup ? drillCase : nil)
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
        try await ScratchSandbox.with(restore(in: place), of: profile) { lab in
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
        switch place {
        case .queue: return try await builder.restore(checkpoint, purpose: purpose)
        case .ahead(let then):
            let sandbox = try await restore(in: .queue)
            await then()
            return sandbox
        case .instead(let sandbox):
            return try await builder.restore(checkpoint, purpose: purpose, insteadOf: sandbox)
        case .beside: return try await builder.restoreAsGuest(checkpoint, purpose: purpose)
        }
    }
}

extension DrillFixture {
    package func quietRuns(of plan: DrillPlan) -> QuietRuns {
        let profile = environment.profile
        let name = plan.declaredName
        let drillCase = profile.drills.flatMap(\.cases).first { $0.drill == plan.drill && $0.name == name }
        let repeatableRequests = plan.section.requests.compactMap(\.alone)
        let lab = QuietRunMaker(
            fixture: self, title: plan.title, drillCase: drillCase,
            requests: repeatableRequests)
        let mayReboot = drillCase?.skipRestart == nil
        let runsOfAllCases = plainQuietRuns
        return QuietRuns(lab: lab, cache: environment.cache, shared: runsOfAllCases, mayReboot: mayReboot)
    }

    /// Waits until the short quiet runs that all cases share are available.
    ///
    /// A case that a person recovers calls this first, so that the host is not busy with them while he is timed.
    package func awaitPlainQuietRuns(of plan: DrillPlan) async throws {
        _ = try await quietRuns(of: plan).plain(in: .queue) { plan.say("\(plan.title): \($0)") }
    }
}
