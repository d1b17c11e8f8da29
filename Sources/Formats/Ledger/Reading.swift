/// One reading of everything that a store has under a case's prefix.
@_documentation(visibility: internal) public struct Reading: Sendable, Equatable {
    /// One thing that is there.
    public struct Found: Sendable, Equatable {
        /// The write's number; 0 for something that no client wrote.
        public let number: Int
        /// What it holds.
        public let content: String
    }

    /// When it began, in seconds since the start of the case; writes that were acknowledged later may be missing in it.
    public var began: Double
    /// Everything that was found; something that is there twice is listed twice.
    public var found: [Found]
    /// Why it is incomplete; nil if it is complete.
    public var failure: String?
    /// Whether it is incomplete because data in the store is damaged, and not because the store did not answer.
    public var isDamaged = false
}
