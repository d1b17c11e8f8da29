extension Churn {
    /// Whether a unit or a container also stops running in a quiet run.
    ///
    /// - Parameter afterBoot: Whether it also counts that the service is missing after the boot of a quiet run.
    package func stops(_ service: LabSurvey.Item, afterBoot: Bool) -> Bool {
        let hasStopped = changes[service.id]?.aspects.contains(.state(LabSurvey.State.runs.rawValue)) == true
        return hasStopped || isPassing(service) || (afterBoot && boot.includes(service))
    }
}
