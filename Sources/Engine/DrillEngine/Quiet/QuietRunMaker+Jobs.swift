import DrillLab
import Foundation
import JobWatching
import Judges
import Machines
import Surveys

extension QuietRunMaker {
    private static let kindOfSavedData = "saved-data"

    /// Returns which data the scheduled jobs of the healthy lab save, such as a nightly backup.
    ///
    /// - Parameter begins: Is called before a new sandbox runs the jobs. It is not called if the result is in the cache.
    func savedData(in place: QuietRuns.Place, begins: () -> Void) async throws
        -> SavedData
    {
        if let cached = try await cachedSavedData() { return cached }
        begins()
        return try await ScratchSandbox.with(restore(in: place), of: profile) { scratch in
            // The clients write first. If a store were empty, nothing would show whether a job saves it.
            try await LedgerClients.write(to: scratch.system)
            return try await runJobs(in: scratch)
        }
    }

    func cachedSavedData() async throws -> SavedData? {
        let data = try? await fixture.environment.cache.data(kind: Self.kindOfSavedData, key: keyOfJobs())
        return data.flatMap { try? JSONDecoder().decode(SavedData.self, from: $0) }
    }

    /// Runs the scheduled jobs, and returns and caches which data they save.
    ///
    /// The clients must already have written to the stores of this lab.
    func runJobs(in scratch: ScratchSandbox) async throws -> SavedData {
        let savedData = try await jobs.run(
            in: scratch.system.sandbox, surveyedAs: scratch.survey(), changed: [:], except: [], afterEach: nil
        ) { _ in }
        if isWorthCaching(savedData) {
            try? await fixture.environment.cache.store(
                JSONEncoder().encode(savedData), kind: Self.kindOfSavedData, key: keyOfJobs())
        }
        return savedData
    }

    /// Whether the result of the jobs may be cached, because running them again would give the same result.
    private func isWorthCaching(_ savedData: SavedData) -> Bool {
        savedData.jobs.allSatisfy { job in
            // A job may fail once by chance. If that were cached, the job would count as always broken, and a change
            // that really breaks it would pass. But a job that the scheduler never starts fails every time.
            let mayHaveFailedByChance = job.failure != nil && job.neverRuns != true
            // The host reads the schedules, and that too may fail by chance.
            let hasUnreadSchedule = job.unreadSchedule != nil
            return !mayHaveFailedByChance && !hasUnreadSchedule
        }
    }

    private func keyOfJobs() throws -> CacheKey {
        var key = try key(of: .plain(restarts: false))
        key.add("jobs", string: jobs.program)
        return key
    }
}
