import Evidence
import Foundation
import Judges
import Machines
import Surveys

/// What the base's lab does without a change: what changes by itself, how it boots, and what its jobs save.
///
/// Other sandboxes of its checkpoint show that once, and the cache keeps it.
struct UnchangedLab: Sendable {
    private static let kind = "saved-data"

    let quietRuns: QuietRuns
    /// What the jobs save, or why that is not known.
    let saved: Result<SavedData, Objection>

    init(_ fixture: DrillFixture, jobs: any ScheduledJobs, mayReboot: Bool, label: CaseLabel) async throws {
        guard let profile = fixture.environment.profile as? any SurveyedProfile else {
            throw DrillError("a change can only be applied to a profile with a manifest")
        }
        let say: @Sendable (String) -> Void = { label.say("\(label.title): \($0)") }
        let lab = RestoredQuietLab(fixture: fixture, profile: profile, title: label.title, jobs: jobs)
        let quietRuns = QuietRuns(
            lab: lab, cache: fixture.environment.cache, shared: fixture.plainQuietRuns, mayReboot: mayReboot)
        self.quietRuns = quietRuns
        async let plain = quietRuns.plain(in: .queue, say: say)
        do {
            saved = .success(try await Self.savedData(in: lab, by: jobs, say: say))
        } catch  where !Task.isCancelled && !OpenSandboxes.areClosing {
            saved = .failure(
                .unproven(.backup, "it is not known what the jobs save without the change: \(error)"))
        }
        _ = try await plain
    }

    private static func savedData(
        in lab: RestoredQuietLab, by jobs: any ScheduledJobs, say: @Sendable (String) -> Void
    )
        async throws -> SavedData
    {
        let cache = lab.fixture.environment.cache
        let key = try lab.key(of: .plain(restarts: false))
        if let data = try? await cache.data(kind: kind, key: key),
            let known = try? JSONDecoder().decode(SavedData.self, from: data)
        {
            return known
        }
        say("running the scheduled jobs without the change, to see what they save")
        let sandbox = try await lab.fixture.builder.restore(
            lab.fixture.checkpoint, purpose: "the jobs of the base's lab")
        let seen = try await ScratchLab.with(sandbox, of: lab.profile) { scratch in
            // A job cannot be seen to save a store that is empty.
            try await LedgerClients.write(to: scratch.system)
            return try await jobs.run(in: sandbox, surveyedAs: scratch.survey(), changed: [:]) { _ in }
        }
        // A job may have failed by chance, and would then excuse its failure after each later change.
        if seen.jobs.allSatisfy({ $0.failure == nil || $0.neverRuns == true }) {
            try? await cache.store(JSONEncoder().encode(seen), kind: kind, key: key)
        }
        return seen
    }
}
