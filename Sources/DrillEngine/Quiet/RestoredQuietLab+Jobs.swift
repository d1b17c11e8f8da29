import Foundation
import Judges
import Machines
import Surveys

extension RestoredQuietLab {
    private static let kindOfSavedData = "saved-data"

    /// Returns the data that the healthy lab's scheduled jobs save; `begins` is called only on a cache miss.
    func savedData(by jobs: any ScheduledJobs, in place: QuietRuns.Place, begins: () -> Void) async throws
        -> SavedData
    {
        if let known = try await cachedData(savedBy: jobs) { return known }
        begins()
        return try await ScratchLab.with(restore(in: place), of: profile) { scratch in
            // A job cannot be seen to save a store that is empty.
            try await LedgerClients.write(to: scratch.system)
            return try await run(jobs, in: scratch)
        }
    }

    func cachedData(savedBy jobs: any ScheduledJobs) async throws -> SavedData? {
        let data = try? await fixture.environment.cache.data(kind: Self.kindOfSavedData, key: key(of: jobs))
        return data.flatMap { try? JSONDecoder().decode(SavedData.self, from: $0) }
    }

    /// Runs the jobs in a lab to which the clients have written, and caches what they save.
    func run(_ jobs: any ScheduledJobs, in scratch: ScratchLab) async throws -> SavedData {
        let seen = try await jobs.run(
            in: scratch.system.sandbox, surveyedAs: scratch.survey(), changed: [:], afterEach: nil
        ) { _ in }
        // A job may have failed by chance, and would then excuse its failure after each later change.
        let isRepeatable = seen.jobs.allSatisfy { $0.failure == nil || $0.neverRuns == true }
        // An unreadable schedule is not cached, because the host may have the cron library next time.
        if isRepeatable, seen.jobs.allSatisfy({ $0.unreadSchedule == nil }) {
            try? await fixture.environment.cache.store(
                JSONEncoder().encode(seen), kind: Self.kindOfSavedData, key: key(of: jobs))
        }
        return seen
    }

    private func key(of jobs: any ScheduledJobs) throws -> CacheKey {
        var key = try key(of: .plain(restarts: false))
        key.add("jobs", string: jobs.program)
        return key
    }
}
