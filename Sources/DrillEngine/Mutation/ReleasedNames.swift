extension MutationReport.StepResult {
    /// The released name of ``Need``.
    @available(*, deprecated, renamed: "Need")
    public typealias Finding = Need
}
