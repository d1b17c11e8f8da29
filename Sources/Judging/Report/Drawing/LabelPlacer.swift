/// Places labels in rows so that none overlaps another, even at the width of a phone.
struct LabelPlacer {
    /// The width of a letter on a phone, in hundredths of the drawing's width: 7 of 270 pixels.
    private static let letter = 2.6

    private let limit: Int
    private var taken: [[ClosedRange<Double>]] = []

    init(rows limit: Int = 8) { self.limit = limit }

    /// Places a label at a position in hundredths of the width; returns nil if every row is full there.
    mutating func place(_ words: String, kind: String, at percent: Double) -> TimelineDrawing.Label? {
        let width = Double(words.count + 1) * Self.letter
        // In the right half a label ends at its position instead of beginning there, so that it never leaves the
        // drawing.
        let isRight = percent > 50
        let room = isRight ? (percent - width)...percent : percent...(percent + width)
        let row = taken.firstIndex { row in !row.contains { $0.overlaps(room) } } ?? taken.count
        guard row < limit else { return nil }
        if row == taken.count { taken.append([]) }
        taken[row].append(room)
        return TimelineDrawing.Label(words, kind: kind, row: row, at: percent, endsThere: isRight)
    }
}
