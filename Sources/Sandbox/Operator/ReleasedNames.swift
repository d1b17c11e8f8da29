/// The released name of ``ManualAction``.
@available(*, deprecated, renamed: "ManualAction")
public typealias HumanErrand = ManualAction

/// The released name of ``ManualActionReport``.
@available(*, deprecated, renamed: "ManualActionReport")
public typealias ErrandReport = ManualActionReport

/// The released name of ``ManualActionRunner``.
@available(*, deprecated, renamed: "ManualActionRunner")
public typealias ErrandRunner = ManualActionRunner

extension HumanTable.Entry {
    /// The released name of ``action``.
    @available(*, deprecated, renamed: "action")
    public var errand: ManualAction? {
        get { action }
        set { action = newValue }
    }
}
