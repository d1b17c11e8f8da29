import Judges
import Surveys

/// What the base's lab does without a change: what changes by itself, how it boots, what it answers, and what its jobs save.
struct UnchangedLab: Sendable {
    let plainRuns: [QuietRun]
    /// What the jobs save, or why that is not known.
    let saved: Result<SavedData, Objection>
    /// What it answers, or why that is not known.
    let specification: Result<Specification, Objection>
}
