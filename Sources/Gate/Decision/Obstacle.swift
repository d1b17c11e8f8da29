/// Why there is no verdict that counts for a case.
struct Obstacle: Sendable, Hashable {
    /// What would remove the obstacle.
    enum Remedy: Sendable, Hashable {
        /// To drill the case again.
        case drill
        /// To drill the case again with a trusted key to sign it.
        case sign
        /// To drill in a lab that has the real thing, or to have a person grant the stand-in in the policy.
        case faithfulness
        /// To drill the case with an empty section.
        case control
        /// The same, with a trusted key to sign it.
        case signControl
        /// To put the controls' evidence back as it was, or to begin it again.
        case restoreControls
        /// To have a person approve what the applied change has lost, or could not show.
        case approval
    }

    let words: String
    let remedy: Remedy

    static func drill(_ words: String) -> Obstacle { Obstacle(words: words, remedy: .drill) }
    static func control(_ words: String) -> Obstacle { Obstacle(words: words, remedy: .control) }
}
