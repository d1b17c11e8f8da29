extension Sequence where Element: Hashable {
    /// Each element once, where it first comes.
    var distinct: [Element] {
        var seen: Set<Element> = []
        return filter { seen.insert($0).inserted }
    }
}

extension [String] {
    /// The first few, for a message.
    var inWords: String {
        let shown = 8
        return prefix(shown).joined(separator: ", ") + (count > shown ? " and \(count - shown) more" : "")
    }
}
