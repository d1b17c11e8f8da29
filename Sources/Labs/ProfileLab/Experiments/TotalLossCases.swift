extension Experiment {
    /// All three machines are gone for good, and with them every backup that was kept on one of them.
    package static let totalLoss = Experiment(
        name: "TotalLoss",
        breaks:
            "all machines are gone for good with their disks, while clients write; what is left is off-site",
        fails:
            "anything is not rebuilt, an acknowledged write is gone that the newest off-site copy has, or a step fails",
        stepDeadline: .seconds(1200),
        cases: [
            // `history` is longer than the off-site copies may lag (`Offsite.concessions()`), so a greater loss would show.
            ExperimentCase(
                name: "all three machines lost with their disks", fault: TotalLoss(), history: .seconds(200),
                isKeptOffsite: true)
        ])
}
