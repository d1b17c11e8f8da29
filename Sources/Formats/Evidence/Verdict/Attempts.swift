extension BidirectionalCollection where Element == Verdict {
    /// The index of the attempt that counts, among the attempts at one case, oldest first; nil if there are none.
    ///
    /// It is the last one that passed or failed, or else the last one.
    package var answer: Index? { lastIndex { $0.result != .unproven } ?? indices.last }
}
