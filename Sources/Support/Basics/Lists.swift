extension Sequence where Element: Hashable {
    /// The elements without repetitions, in the order of their first occurrence.
    package var distinct: [Element] {
        var seen: Set<Element> = []
        return filter { seen.insert($0).inserted }
    }
}

extension [String] {
    /// The first eight items for a message, separated by commas and followed by `and 3 more` if there are more.
    package var inWords: String {
        let shown = 8
        return prefix(shown).joined(separator: ", ") + (count > shown ? " and \(count - shown) more" : "")
    }
}
