extension RecoveryMap {
    /// A person's decision that a section needs no drill until a certain day.
    public struct Waiver: Sendable, Hashable {
        /// The row's line.
        public let line: Int
        /// The profile, a folder under `Fixtures/`.
        public let profile: String
        /// The section's title, white space normalised.
        public let section: String
        /// The last day on which it is valid.
        public let until: Day
    }
}
