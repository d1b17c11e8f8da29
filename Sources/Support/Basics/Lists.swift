extension Sequence where Element: Hashable {
    /// Each element once, where it first comes.
    package var distinct: [Element] {
        var seen: Set<Element> = []
        return filter { seen.insert($0).inserted }
    }
}

extension [String] {
    /// The first few, for a message.
    package var inWords: String {
        let shown = 8
        return prefix(shown).joined(separator: ", ") + (count > shown ? " and \(count - shown) more" : "")
    }
}
