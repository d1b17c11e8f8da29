/// The titles of one level under one heading, whose order and numbers say how they belong together.
struct Siblings: Sendable {
    private(set) var labels: [Label]
    /// The runs of titles that are numbered in sequence, and so are the steps of one procedure.
    private(set) var sequences: [[Label]] = []

    /// All groups of two or more; bold lines, tabs and the like are siblings of each other, and never of a heading.
    static func all(in outline: Outline, wording: Wording) -> [Siblings] {
        var groups: [[Int]: Siblings] = [:]
        var open: [Label] = []
        for label in outline.labels {
            if let level = label.level { open.removeAll { $0.level ?? 0 >= level } }
            let key = [open.last?.line ?? 0, label.level == nil ? 0 : 1]
            groups[key, default: Siblings(labels: [])].labels.append(label)
            if label.level != nil { open.append(label) }
        }
        let stepWords = Set(wording.languages.flatMap(\.steps))
        return groups.values.filter { $0.labels.count > 1 }.sorted { $0.labels[0].line < $1.labels[0].line }
            .map { group in
                var group = group
                group.findSequences(in: outline, stepWords: stepWords)
                return group
            }
    }

    private mutating func findSequences(in outline: Outline, stepWords: Set<String>) {
        var rows: [[(label: Label, number: StepNumber)]] = []
        for label in labels {
            guard let number = StepNumber(label.title, stepWords: stepWords) else { continue }
            // A number may be repeated, as in "2a" and "2b", or a step may have been deleted.
            if let last = rows.last?.last?.number, last.word == number.word,
                (0...2).contains(number.value - last.value)
            {
                rows[rows.count - 1].append((label, number))
            } else {
                rows.append([(label, number)])
            }
        }
        sequences = rows.compactMap { row in
            guard let first = row.first, let last = row.last, first.number.value < last.number.value else {
                return nil
            }
            // A title without a number between two steps is a part of the procedure.
            let steps = Array(labels.on(first.label.line...last.label.line, by: \.line))
            return first.number.word == nil && Self.areChapters(steps, in: outline, stepWords: stepWords)
                ? nil : steps
        }
    }

    /// Whether numbered titles are whole procedures, not steps: their subheadings are numbered, or repeat.
    private static func areChapters(_ labels: [Label], in outline: Outline, stepWords: Set<String>) -> Bool {
        let parts = labels.flatMap { label in
            outline.labels.on(label.lines, by: \.line).dropFirst().filter { $0.level != nil }.map(\.title)
        }
        return Set(parts).count < parts.count
            || parts.contains { StepNumber($0, stepWords: stepWords) != nil }
    }
}

/// The number with which a title or a comment begins: "2)", "Step 2:", or the last one of "3.2".
struct StepNumber {
    /// The word before the number, such as "step".
    let word: String?
    let value: Int

    init?(_ title: String, stepWords: Set<String>) {
        var words = String(title.prefix(40)).words.split(separator: " ")[...]
        word = words.first.flatMap { stepWords.contains(String($0)) ? String($0) : nil }
        if word != nil { words = words.dropFirst() }
        // Digits are taken from the bytes, because a keycap emoji is a digit with marks after it.
        let numbers = words.map { Int(String(decoding: $0.utf8.prefix(while: \.isDigit), as: UTF8.self)) }
            .prefix { $0 != nil }.compactMap(\.self)
        // A number of 100 or more is a year or an error code.
        guard let last = numbers.last, numbers.allSatisfy({ $0 < 100 }) else { return nil }
        value = last
    }
}
