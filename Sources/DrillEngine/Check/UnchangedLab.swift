import Judges
import Surveys

/// The behaviour of the base's lab without a change: its quiet runs, its answers, and the data that its jobs save.
struct UnchangedLab: Sendable {
    let plainRuns: [QuietRun]
    /// The data that the jobs save, or the reason why it is not known.
    let saved: Result<SavedData, Objection>
    /// The lab's answers, or the reason why they are not known.
    let specification: Result<Specification, Objection>
}
