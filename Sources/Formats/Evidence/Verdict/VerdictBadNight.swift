extension Verdict {
    /// Marks a case as a bad-night variant of a plain case.
    package struct BadNight: Codable, Sendable, Hashable {
        /// The name of the plain case.
        package var of: String
        /// `found late`, `started over` or `struck twice`; for a change, a ``ChangeVariant``.
        package var variant: String
        /// The step after which the operator started over, if the verdict is about that one step only.
        package var afterStep: Int?

        package init(of: String, variant: String, afterStep: Int? = nil) {
            self.of = of
            self.variant = variant
            self.afterStep = afterStep
        }
    }
}
