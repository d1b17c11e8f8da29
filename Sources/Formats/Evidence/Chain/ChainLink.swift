/// An unambiguous reference to an entry of the chain.
struct EntryReference: Codable, Sendable, Equatable {
    /// Its place in the trail, counted from 0.
    var index: Int
    /// SHA-256 of its line, without the line feed.
    var sha256: String
}

/// The place of an entry: its trail, its index and the entry before it.
///
/// It is part of the statement, so the signature covers it, and a signed entry cannot be moved.
struct ChainLink: Codable, Sendable, Equatable {
    /// The trail's name: 32 random hexadecimal digits, the same in every entry.
    var trail: String
    /// The entry's place, counted from 0.
    var index: Int
    /// SHA-256 of the line before; null in the first entry.
    @ExplicitNull var previous: String?
    /// The first entry of the same case; null in that entry itself.
    @ExplicitNull var begun: EntryReference?
    /// How many bytes of a torn line this entry replaced; null if there was no torn line.
    @ExplicitNull var cutBytes: Int?

    init(trail: String, index: Int, previous: String? = nil, cutBytes: Int? = nil) {
        self.trail = trail
        self.index = index
        self.previous = previous
        self.cutBytes = cutBytes
    }
}
