extension Experiment {
    /// A database, a table, a page or the server's whole folder is gone, and nothing else may be lost with it.
    package static let databaseDrop = Experiment(
        name: "DatabaseDrop",
        breaks:
            "a database, a table, a page or the server's whole folder is gone, while clients write to all others",
        fails:
            "what was damaged is not back as it was just before, a write to anything else is gone, a loss is hidden, "
            + "or a step fails",
        stepDeadline: .seconds(600),
        cases: [
            ExperimentCase(name: "database dropped", fault: DatabaseDropped()),
            ExperimentCase(name: "table dropped by a migration", fault: TableDropped()),
            ExperimentCase(
                name: "folder deleted under the running server", fault: DataFolderDeleted(),
                history: .seconds(60), report: LossReport(words: "the last commit of", isBeyondTheMap: false)),
            ExperimentCase(name: "page corrupted", fault: PageCorrupted.ofTable),
            ExperimentCase(name: "catalog corrupted", fault: PageCorrupted.ofCatalog),
            ExperimentCase(
                name: "table dropped, archive broken before",
                fault: ArchiveBroken(before: TableDropped("ledger")), history: .seconds(60),
                report: LossReport(words: "LOST", isBeyondTheMap: true)),
        ])
}
