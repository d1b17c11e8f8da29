/// One reading of everything that a store has under a case's prefix.
package struct Reading: Sendable, Equatable {
    /// One thing that is there.
    package struct Found: Sendable, Equatable {
        /// The write's number; 0 for something that no client wrote.
        package let number: Int
        /// What it holds.
        package let content: String
    }

    /// When it began, in seconds since the start of the case; writes that were acknowledged later may be missing in it.
    package var began: Double
    /// Everything that was found; something that is there twice is listed twice.
    package var found: [Found]
    /// Why it is incomplete; nil if it is complete.
    package var failure: String?
    /// Whether it is incomplete because data in the store is damaged, and not because the store did not answer.
    package var isDamaged = false
}
