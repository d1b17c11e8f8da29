package import Machines
package import Surveys

/// Runs each scheduled job of a lab, such as a nightly backup, and finds out which data the job saves.
package protocol ScheduledJobs: Sendable {
    /// The source code of the program that finds and starts the jobs.
    ///
    /// The jobs' results are cached. This text is part of the cache key, so that a new program does not use old results.
    var program: String { get }

    /// Runs the jobs one after another, and reports which databases and folders each job has saved.
    ///
    /// - Parameters:
    ///   - changed: The paths of the files that a change has written, by the machine's name.
    ///   - except: The ids of the jobs that are left out.
    ///   - afterEach: Is called after each job. It must return true if it has surveyed the lab. A survey reads the
    ///     databases as a backup does, and those reads must not be credited to the next job.
    func run(
        in sandbox: Sandbox, surveyedAs survey: LabSurvey, changed: [String: Set<String>],
        except: Set<String>,
        afterEach: (@Sendable (EndedJob) async -> Bool)?, say: @Sendable (String) -> Void
    ) async throws -> SavedData
}

/// A scheduled job that has just run.
package struct EndedJob: Sendable {
    let id: String
    /// The id of the job that runs next; nil after the last one.
    let next: String?
    let readsChangedFile: Bool

    package init(id: String, next: String?, readsChangedFile: Bool) {
        self.id = id
        self.next = next
        self.readsChangedFile = readsChangedFile
    }
}
