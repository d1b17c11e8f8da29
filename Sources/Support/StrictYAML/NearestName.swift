/// Suggests what was meant by a name that does not exist.
package enum NearestName {
    /// The valid name with the fewest edits from `name`; nil if none is close enough to be a typing mistake.
    package static func to(_ name: String, among valid: some Sequence<String>) -> String? {
        let typed = Array(name.lowercased())
        return valid.map { (edits: distance(typed, Array($0.lowercased())), name: $0) }
            .filter { $0.edits <= max(2, typed.count / 3) }
            .min { ($0.edits, $0.name) < ($1.edits, $1.name) }?.name
    }

    /// The end of an error about `name`: the nearest valid name, or else all of them.
    package static func hint(for name: String, among valid: some Sequence<String>) -> String {
        let valid = valid.sorted()
        if let nearest = to(name, among: valid) { return "did you mean `\(nearest)`?" }
        return valid.isEmpty ? "there are none" : "expected one of: \(valid.joined(separator: ", "))"
    }

    /// Levenshtein's distance.
    private static func distance(_ first: [Character], _ second: [Character]) -> Int {
        var row = Array(0...second.count)
        for (index, letter) in first.enumerated() {
            var next = [index + 1]
            for (place, other) in second.enumerated() {
                next.append(min(row[place + 1] + 1, next[place] + 1, row[place] + (letter == other ? 0 : 1)))
            }
            row = next
        }
        return row[second.count]
    }
}
