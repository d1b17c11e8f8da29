extension Sequence<Double> {
    /// The median; nil if there are no values.
    ///
    /// For an even number of values, it is the mean of the two in the middle.
    package var median: Double? {
        let sorted = sorted()
        guard !sorted.isEmpty else { return nil }
        let middle = sorted.count / 2
        return sorted.count.isMultiple(of: 2) ? (sorted[middle - 1] + sorted[middle]) / 2 : sorted[middle]
    }
}
