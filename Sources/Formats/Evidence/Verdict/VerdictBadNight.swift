extension Verdict {
    /// Says that a case is a variant of another one.
    package struct BadNight: Codable, Sendable, Hashable {
        /// The name of the plain case.
        package var of: String
        /// `found late`, `started over` or `struck twice`; for a change, a ``ChangeVariant``.
        package var variant: String
        /// How many steps were done when the operator started over, if the verdict is about that one break.
        package var afterStep: Int?

        package init(of: String, variant: String, afterStep: Int? = nil) {
            self.of = of
            self.variant = variant
            self.afterStep = afterStep
        }
    }
}
