/// The values that a change replaces in its source, by the checksums that they would have in a table.
package struct SourceEdits: Codable, Sendable {
    /// A file that the change has added or edited.
    package struct File {
        let name: String
        let old: String
        let new: String
        /// For an added file, the names that its folder has in the base.
        let neighbours: [String]

        package init(name: String, old: String, new: String, neighbours: [String]) {
            self.name = name
            self.old = old
            self.new = new
            self.neighbours = neighbours
        }
    }

    private struct Step: Codable {
        let old: Set<UInt32>
        let new: Set<UInt32>
    }

    /// A longer line is generated, as in a bundle of scripts.
    private static let mostLetters = 200

    private var steps: [Step] = []
    /// The names of the tables that the changed files mention more often than before.
    private(set) var namedTables: Set<String> = []

    /// A value is replaced if another one takes its place in a line, or if a new file is named after another one.
    package init(_ files: [File], in survey: LabSurvey) {
        let tables = Set(survey.items(.table).map(\.name))
        for (neighbours, added) in Dictionary(grouping: files, by: \.neighbours) {
            add(from: neighbours, to: added.map(\.name))
        }
        for file in files {
            let old = Self.lines(of: file.old)
            let new = Self.lines(of: file.new)
            let gone = old.subtracting(new)
            let added = new.subtracting(old)
            let replaced = Self.valuesByBeginning(of: gone)
            for (beginning, values) in Self.valuesByBeginning(of: added) {
                add(from: replaced[beginning] ?? [], to: values)
            }

            let oldWords = Self.wordCounts(in: gone)
            let newWords = Self.wordCounts(in: added)
            namedTables.formUnion(
                tables.filter {
                    let word = $0.lowercased().split(whereSeparator: { !$0.isOfWord }).last ?? ""
                    return newWords[word, default: 0] > oldWords[word, default: 0]
                })
        }
    }

    /// Whether the change replaces the value that has one checksum with the value that has the other.
    func replaces(_ old: UInt32, with new: UInt32) -> Bool {
        steps.contains { $0.old.contains(old) && $0.new.contains(new) }
    }

    private mutating func add(from old: [String], to new: [String]) {
        guard !old.isEmpty else { return }
        steps.append(Step(old: Set(old.flatMap(Self.checksums)), new: Set(new.flatMap(Self.checksums))))
    }

    private static func lines(of text: String) -> Set<Substring> {
        Set(text.split(whereSeparator: \.isNewline))
    }

    private static func wordCounts(in lines: Set<Substring>) -> [Substring: Int] {
        let words = lines.flatMap { $0.lowercased().split { !$0.isOfWord } }
        return Dictionary(words.map { ($0, 1) }, uniquingKeysWith: +)
    }

    /// The words with a digit, by what comes before them in their lines.
    private static func valuesByBeginning(of lines: Set<Substring>) -> [Substring: [String]] {
        var found: [Substring: [String]] = [:]
        for line in lines where line.utf8.count <= mostLetters {
            for word in line.split(whereSeparator: { !$0.isOfWord && !".+-".contains($0) })
            where word.contains(where: \.isNumber) {
                found[line[..<word.startIndex], default: []].append(String(word))
            }
        }
        return found
    }

    /// For `0003_add.sql` or `v1.4.2-slim`: those of all of it and of its telling parts, as each reader prints them.
    private static func checksums(of word: String) -> [UInt32] {
        let number = word.drop { !$0.isNumber }.prefix { $0.isNumber || $0 == "." }.split(separator: ".")
        guard !number.isEmpty else { return [] }
        let whole = number.joined(separator: ".")
        var values = [word, whole, "v" + whole, String(whole.drop { $0 == "0" })]
        values += ["_", "-"].map { (end: Character) in String(word.prefix { $0 != end }) }
        values += word.lastIndex(of: ".").map { [String(word[..<$0])] } ?? []
        // A reader leaves out the zeros at the end of what looks like a decimal.
        if number.count == 2 {
            values.append(String(whole.reversed().drop { $0 == "0" }.trimmingPrefix(".").reversed()))
        }
        return Set(values).flatMap { [$0, "=\($0)", "'\($0)'", "\"\($0)\""] }.map(\.crc32)
    }
}

extension Character {
    fileprivate var isOfWord: Bool { isLetter || isNumber || self == "_" }
}
