/// The former name of ``ManualAction``.
@available(*, deprecated, renamed: "ManualAction")
@_documentation(visibility: internal) public typealias HumanErrand = ManualAction

/// The former name of ``ManualActionReport``.
@available(*, deprecated, renamed: "ManualActionReport")
@_documentation(visibility: internal) public typealias ErrandReport = ManualActionReport

/// The former name of ``ManualActionRunner``.
@available(*, deprecated, renamed: "ManualActionRunner")
@_documentation(visibility: internal) public typealias ErrandRunner = ManualActionRunner

extension HumanTable.Entry {
    /// The former name of ``action``.
    @available(*, deprecated, renamed: "action")
    public var errand: ManualAction? {
        get { action }
        set { action = newValue }
    }
}
