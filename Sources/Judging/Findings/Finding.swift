/// One thing that a check has noticed about one subject, with the facts from before and after.
///
/// A finding says what it knows, and does not choose a result. ``Fate`` does that.
package protocol Finding {
    /// The label of what it is about, such as `db: table orders`.
    var subject: String { get }
    /// Whether the lab shows the same without the fault or the change.
    var isInBase: Bool { get }
    /// Whether it is unable to hurt production.
    var isHarmless: Bool { get }
    /// False if the check could not see enough to tell.
    var isCertain: Bool { get }

    /// The user's entries that allow it.
    func entries(among declared: Declarations) -> [String]
}

/// Unless it says otherwise, a finding is new, certain and harmful, and no entry allows it.
extension Finding {
    package var isInBase: Bool { false }
    package var isHarmless: Bool { false }
    package var isCertain: Bool { true }

    package func entries(among declared: Declarations) -> [String] { [] }
}
