/// What a run's evidence is about, which decides in which folder it lies.
package enum EvidenceShelf: String, Codable, Sendable {
    /// Verdicts of the runbook: what a gate may count.
    case verdicts
    /// Drills that were changed on purpose: controls, which must not pass, and experiments.
    case controls
    /// Recoveries that a person did by hand.
    case byHand = "by-hand"
}
