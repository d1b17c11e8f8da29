import Testing

extension Trait where Self == ConditionTrait {
    /// Skips a suite of controls if `--filter` was given, but does not ask for controls.
    ///
    /// A filter matches any part of a test's name. So the name of the drill `NodeKill` also selects `NodeKillControls`.
    static var onRequest: Self {
        let words = CommandLine.arguments.flatMap { $0.split(separator: "=", maxSplits: 1) }
        let filters = zip(words, words.dropFirst()).filter { $0.0 == "--filter" }.map(\.1)
        return .enabled(
            if: filters.isEmpty || filters.contains { $0.contains("Controls") },
            "`make controls` runs the controls")
    }
}
