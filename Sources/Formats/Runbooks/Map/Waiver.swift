extension RecoveryMap {
    /// A person's decision that a section needs no drill until a certain day.
    package struct Waiver: Sendable, Hashable {
        /// The row's line.
        package let line: Int
        /// The profile, a folder under `Fixtures/`.
        package let profile: String
        /// The section's title, white space normalised.
        package let section: String
        /// The last day on which it is valid.
        package let until: Day
    }
}
