package import Judges
package import Surveys

/// Measurements of the lab without the change: its quiet runs, its answers to requests, and the data that its jobs save.
package struct BaseMeasurements: Sendable {
    package let plainRuns: [QuietRun]
    package let saved: Result<SavedData, Objection>
    package let specification: Result<Specification, Objection>
    /// Nil if the lab has nothing to visit.
    package let visit: Result<BaseVisit?, Objection>
}
