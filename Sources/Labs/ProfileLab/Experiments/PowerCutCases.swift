extension Experiment {
    /// All three machines lose power while clients write.
    package static let powerCut = Experiment(
        name: "PowerCut",
        breaks: "all machines lose power while clients write, and with it data not yet written to disk",
        fails: "anything does not come back, an acknowledged write is lost, or a step fails",
        stepDeadline: .seconds(600),
        cases: [
            ExperimentCase(name: "all at once", fault: PowerCut(), history: .shortHistory),
            ExperimentCase(
                name: "one by one", fault: PowerCut(of: ["pi2", "pi3", "pi1"], pause: .seconds(4)),
                history: .shortHistory),
            ExperimentCase(
                name: "all at once, some unflushed writes kept", fault: PowerCut(keepingSome: 20_261_123),
                history: .shortHistory),
            ExperimentCase(
                name: "again in the middle of the recovery", fault: PowerCut(), history: .shortHistory,
                relapse: Relapse(after: "Unseal each sealed node", fault: PowerCut())),
            ExperimentCase(
                name: "clocks stale at boot", fault: PowerCut(clockLag: .year),
                history: .shortHistory),
        ])
}
