extension Experiment {
    /// One machine of three fails while clients write, and comes back.
    ///
    /// It loses power, its network cable is pulled, or it hangs.
    package static let nodeKill = Experiment(
        name: "NodeKill",
        breaks:
            "one machine fails while clients write: it loses power and with it data not yet written to disk, "
            + "its network cable is pulled, or it hangs; in one case its clock is a year behind afterwards",
        fails:
            "the other two machines do not keep working, the failed one or its Vault does not come back, "
            + "an acknowledged write is lost, or a step fails",
        cases: ["pi1", "pi2", "pi3"].flatMap { machine in
            [
                ExperimentCase(
                    name: "\(machine), Vault's leader", leader: machine, fault: NodeKill(machine),
                    history: .shortHistory),
                ExperimentCase(
                    name: "\(machine), not leading", leader: machine == "pi1" ? "pi3" : "pi1",
                    fault: NodeKill(machine), history: .shortHistory),
            ]
        } + [
            ExperimentCase(
                name: "pi1, declared dead before it comes back", fault: NodeDeclaredDead("pi1"),
                history: .shortHistory),
            ExperimentCase(name: "pi1, cut off while it runs", fault: CutOff("pi1"), history: .shortHistory),
            ExperimentCase(
                name: "pi1, hangs with its light on", fault: NodeHang("pi1"), history: .shortHistory),
            ExperimentCase(
                name: "pi3, comes back with a clock long past",
                fault: NodeKill("pi3", clockLag: .year), history: .shortHistory),
        ])
}
