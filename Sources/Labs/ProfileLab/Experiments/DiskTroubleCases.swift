extension Experiment {
    /// A disk is full, read-only, slow or stuck, or has damaged its data, while its machine keeps running.
    package static let diskTrouble = Experiment(
        name: "DiskTrouble",
        breaks:
            "a disk is full, read-only, slow or stuck, or has damaged what it held, while its machine runs on",
        fails:
            "the disk does not take writes again, the lab is not healthy, an acknowledged write is gone, or a step fails",
        stepDeadline: .seconds(600),
        cases: [
            ExperimentCase(name: "disk full", fault: DiskFull(on: "pi2")),
            ExperimentCase(name: "root read-only", fault: RootReadOnly(.error, on: "pi1")),
            ExperimentCase(name: "root remounted read-only", fault: RootReadOnly(.remount, on: "pi1")),
            ExperimentCase(name: "slow disk", fault: DiskStall(.slow, on: "pi2")),
            ExperimentCase(name: "stuck disk", fault: DiskStall(.stuck, on: "pi3")),
            // The undamaged node must lead: only the leader is certain to have every acknowledged write.
            ExperimentCase(
                name: "Vault's data damaged on two of three", leader: "pi3",
                fault: VaultDataDamaged(on: ["pi1", "pi2"])),
        ])
}
