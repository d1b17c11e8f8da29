extension Experiment {
    /// One machine of three is gone for good, and a blank one takes its place.
    package static let nodeLoss = Experiment(
        name: "NodeLoss",
        breaks: "one machine is gone for good with its disk, while clients write; its replacement is blank",
        fails:
            "the other two machines do not keep working, the new one does not join, a replica or a voter is "
            + "missing, more acknowledged writes are lost than the backups of pi2 allow, the off-site box gets no "
            + "copies from a new pi3, or a step fails",
        stepDeadline: .seconds(900),
        cases: [
            ExperimentCase(name: "pi1, Vault's leader", leader: "pi1", fault: NodeLoss("pi1")),
            ExperimentCase(name: "pi2, with the database", fault: NodeLoss("pi2"), history: .seconds(130)),
            ExperimentCase(name: "pi3, with the backups", fault: NodeLoss("pi3"), isKeptOffsite: true),
        ])
}
