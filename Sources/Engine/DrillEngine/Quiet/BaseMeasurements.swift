package import Judges
package import Surveys

/// Measurements of the lab without the change: its quiet runs, its answers to requests, and the data that its jobs save.
package struct BaseMeasurements: Sendable {
    package let plainRuns: [QuietRun]
    /// The data that the jobs save, or the reason why it is not known.
    package let saved: Result<SavedData, Objection>
    /// Requests such as those for web pages, with the lab's answers; or the reason why the answers are not known.
    package let specification: Result<Specification, Objection>
}
