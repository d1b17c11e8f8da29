extension MutationReport.StepResult {
    /// The former name of ``Need``, kept so that code written for earlier releases still compiles.
    @available(*, deprecated, renamed: "Need")
    public typealias Finding = Need
}
