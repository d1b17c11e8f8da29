import Evidence

extension Verdict {
    /// Adapts the verdict on the section of a fidelity gate, such as `Canary`, which is judged as a change.
    mutating func adaptToSectionOfGate(suggestsEntries: Bool) {
        // `drillctl gate` would take these for effects of the change that it decides about.
        change?.restoringDrills = [:]
        change?.realBackupDrills = nil
        survey?.scheduledJobs = nil
        if change?.count(of: .declared) == 0 { change?.mayDiffer = [] }
        if suggestsEntries {
            note("For this gate, give `--may-differ` to `drillctl gate --run`.")
        }
    }
}
