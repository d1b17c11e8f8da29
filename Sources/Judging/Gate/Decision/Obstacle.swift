/// A reason why no verdict counts for a case.
struct Obstacle: Sendable, Hashable {
    /// The action that removes an obstacle.
    enum Remedy: Sendable, Hashable {
        /// Drill the case again.
        case drill
        /// Drill the case again, and sign the evidence with a trusted key.
        case signedDrill
        /// Use a lab that is closer to production, or add a permission to the list `grants` in the policy.
        case realComponentOrGrant
        /// Run the control.
        case control
        /// Run the control, and sign the evidence with a trusted key.
        case signedControl
        /// Restore the damaged folder `evidence/mutations`, or move that folder away and run the controls again.
        case restoreControls
        /// Correct the files, since they have lost data.
        case correction
        /// Collect production's facts, and name them in the manifest.
        case productionFacts
        /// Have a person approve what `drillctl apply` has found, for example that the change deletes a table.
        case approval
    }

    let message: String
    let remedy: Remedy

    static func drill(_ message: String) -> Obstacle { Obstacle(message: message, remedy: .drill) }
    static func control(_ message: String) -> Obstacle { Obstacle(message: message, remedy: .control) }
}
